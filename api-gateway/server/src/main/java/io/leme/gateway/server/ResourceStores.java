package io.leme.gateway.server;

import io.leme.client.LemeClient;
import io.leme.gateway.config.Activity;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.StorageSettings;
import io.leme.gateway.controller.QuotaFences;
import io.leme.gateway.encryption.Encryption;
import io.leme.gateway.encryption.RetiredKeys;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.etcd.EtcdKeySpace;
import io.leme.gateway.storage.etcd.NamespaceCensus;
import io.leme.gateway.storage.etcd.ReadWindow;
import io.leme.gateway.storage.format.StorageFormat;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.gateway.storage.keyed.StorageFailure;
import io.leme.gateway.storage.route.ForwardingKeySpace;
import io.leme.gateway.storage.route.GatedKeySpace;
import io.leme.gateway.storage.route.KeyRoutes;
import io.leme.gateway.storage.route.ReadOnlyKeySpace;
import io.leme.gateway.storage.route.ValueGuardedKeySpace;
import io.leme.gateway.storage.route.WindowedKeySpace;
import io.leme.gateway.telemetry.StoreCallMetrics;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.workqueue.WorkGate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the object store of each resource in the store that the settings name for it.
final class ResourceStores implements ObjectStores {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceStores.class);
    private static final GroupResource EVENTS = new GroupResource("", "events");

    /// Resources that are in the store of another. A fence is compared with the resource version of
    /// a quota, and kube-apiserver looks for the allocated ports beside the services.
    private static final Map<GroupResource, GroupResource> FOLLOWS =
            Map.of(
                    QuotaFences.RESOURCE,
                    new GroupResource("", "resourcequotas"),
                    new GroupResource("", "rangeallocations"),
                    new GroupResource("", "services"));

    private final LongSupplier nanoTime;
    private final ServerSettings settings;
    private final StorageFormat format;
    private final Encryption encryption;
    private final ReadWindow window;
    private final StoreCallMetrics metrics;
    private final Map<List<String>, EtcdKeySpace> stores = new HashMap<>();
    private final Map<List<String>, LemeClient> clients;

    /// This has the opened types as they were declared, by their store and their prefix in it.
    private final Map<List<String>, NavigableMap<String, StoredType>> opened =
            new ConcurrentHashMap<>();

    private final EtcdKeySpace main;
    private final KeyRoutes routes;
    private final WorkGate gate = WorkGate.OF_CONTROLLERS.orElse(WorkGate.NONE);

    /// @param clients of all stores, by their endpoints
    /// @param window of the main store
    ResourceStores(
            ServerSettings settings,
            Map<List<String>, LemeClient> clients,
            StorageFormat format,
            Encryption encryption,
            ReadWindow window,
            StoreCallMetrics metrics,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.window = window;
        this.clients = Map.copyOf(clients);
        this.metrics = metrics;
        this.settings = settings;
        this.format = format;
        this.encryption = encryption;
        clients.forEach(
                (endpoints, client) -> stores.put(endpoints, new EtcdKeySpace(client, nanoTime)));
        this.main = store(settings.store().endpoints());
        this.routes = new KeyRoutes(main);
    }

    Map<List<String>, LemeClient> clients() {
        return clients;
    }

    StoreCallMetrics metrics() {
        return metrics;
    }

    StorageFormat format() {
        return format;
    }

    /// The endpoints of the store of a resource.
    List<String> endpointsOf(GroupResource resource) {
        GroupResource placed = FOLLOWS.getOrDefault(resource, resource);
        return settings.storage().overrideOf(placed).orElse(settings.store().endpoints());
    }

    @Override
    public ObjectStore open(StoredType declared) {
        StoredType type = declared.withRoot(settings.store().prefix());
        EtcdKeySpace store = store(endpointsOf(type.resource()));
        opened.computeIfAbsent(endpointsOf(type.resource()), _ -> new ConcurrentSkipListMap<>())
                .put(type.keyPrefix(), declared);
        if (!store.equals(main)) {
            Thread.startVirtualThread(() -> reportLeftBehind(type));
        }
        KeySpace writer =
                new MeasuredKeySpace(writer(type.resource(), store), type.resource(), metrics);
        KeySpace keys = stores.size() == 1 ? writer : routes.route(type.keyPrefix(), store, writer);
        return new KeyObjectStore(
                store.equals(main) ? new WindowedKeySpace(keys, window::oldest) : keys,
                type,
                format,
                nanoTime);
    }

    @Override
    public void close(StoredType declared) {
        opened.values().forEach(types -> types.values().remove(declared));
    }

    /// Returns the declared key prefixes of the types that their stores show to have no key in a
    /// namespace.
    ///
    /// @param expectedCounts the numbers of objects in all namespaces, which may be outdated
    Set<String> emptyIn(String namespace, Map<GroupResource, Long> expectedCounts) {
        Set<String> empty = new HashSet<>();
        opened.forEach((endpoints, types) -> {
            Set<String> unused = new HashSet<>();
            types.forEach((prefix, type) -> {
                if (expectedCounts.getOrDefault(type.resource(), -1L) == 0) {
                    unused.add(prefix);
                }
            });
            Set<String> proven =
                    new NamespaceCensus(
                                    Objects.requireNonNull(clients.get(endpoints)).kv(), namespace)
                            .emptyAmong(types.navigableKeySet(), unused::contains);
            types.forEach((prefix, type) -> {
                if (proven.contains(prefix)) {
                    empty.add(type.keyPrefix());
                }
            });
        });
        return empty;
    }

    private KeySpace writer(GroupResource resource, EtcdKeySpace store) {
        Activity activity = settings.api().activity();
        StorageSettings storage = settings.storage();
        if (!activity.writable()) {
            return new ReadOnlyKeySpace(store);
        }
        KeySpace keys =
                resource.equals(EVENTS) && storage.eventTtl().isPositive()
                        ? store.expiring(storage.eventTtl(), storage.leaseReuse())
                        : store;
        if (storage.encryption().generated()) {
            keys = new ValueGuardedKeySpace(keys, encryption::guardsOf, RetiredKeys.REFUSAL);
        }
        return gate.equals(WorkGate.NONE) ? keys : new GatedKeySpace(keys, gate);
    }

    /// Objects don't move when their resource gets another store.
    private void reportLeftBehind(StoredType type) {
        String prefix = type.keyPrefix();
        try {
            // The character after the slash at the end of the prefix is the digit 0.
            long count =
                    main.range(prefix, prefix.substring(0, prefix.length() - 1) + '0', 1, 0)
                            .count();
            if (count > 0) {
                LOG.warn(
                        "The main store still has {} keys below {}. They are not"
                                + " served, because {} are in the store at {}.",
                        count,
                        prefix,
                        type.resource(),
                        String.join(",", endpointsOf(type.resource())));
            }
        } catch (StorageFailure failure) {
            LOG.debug("Can't count the keys below {} in the main store", prefix, failure);
        }
    }

    ReadWindow window() {
        return window;
    }

    EtcdKeySpace store(List<String> endpoints) {
        return Objects.requireNonNull(stores.get(endpoints));
    }

    /// Counts and times the calls for one resource, under the names that kube-apiserver gives them.
    private static final class MeasuredKeySpace extends ForwardingKeySpace {
        private final StoreCallMetrics.OfOperation gets;
        private final StoreCallMetrics.OfOperation lists;
        private final StoreCallMetrics.OfOperation creates;
        private final StoreCallMetrics.OfOperation updates;
        private final StoreCallMetrics.OfOperation deletes;

        MeasuredKeySpace(KeySpace keys, GroupResource resource, StoreCallMetrics metrics) {
            super(keys);
            this.gets = metrics.of("get", resource);
            this.lists = metrics.of("list", resource);
            this.creates = metrics.of("create", resource);
            this.updates = metrics.of("update", resource);
            this.deletes = metrics.of("delete", resource);
        }

        @Override
        public Found read(String key) {
            return gets.measure(() -> keys.read(key));
        }

        @Override
        public Found range(String from, String to, long limit, long revision) {
            return lists.measure(() -> keys.range(from, to, limit, revision));
        }

        @Override
        public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
            return (expected == 0 ? creates : updates)
                    .measure(() -> keys.put(key, value, expected, guards));
        }

        @Override
        public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
            return creates.measure(() -> keys.create(key, value, other, guards));
        }

        @Override
        public Attempt delete(String key, long expected, List<WriteGuard> guards) {
            return deletes.measure(() -> keys.delete(key, expected, guards));
        }

        @Override
        public List<Entry> readAll(List<String> wanted, long revision) {
            return lists.measure(() -> keys.readAll(wanted, revision));
        }
    }
}
