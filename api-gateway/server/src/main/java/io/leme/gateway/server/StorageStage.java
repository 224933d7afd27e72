package io.leme.gateway.server;

import io.leme.client.LemeClient;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.cache.CacheSettings;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.cache.IndexSettings;
import io.leme.gateway.config.HistoryRetention;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.StorageSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.controller.apiserver.IdentityLease;
import io.leme.gateway.encryption.Encryption;
import io.leme.gateway.encryption.EncryptionFile;
import io.leme.gateway.http.probe.HealthCheck;
import io.leme.gateway.registry.ObjectForm;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.etcd.Compactor;
import io.leme.gateway.storage.etcd.ReadWindow;
import io.leme.gateway.storage.etcd.RetainingCompactor;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.gateway.storage.format.StorageFormat;
import io.leme.gateway.telemetry.StoreCallMetrics;
import io.leme.machinery.workqueue.PeriodicTask;
import io.leme.machinery.workqueue.WorkGate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The first stage: stores that answer, and the caches in front of them.
///
/// @param connection to the main store
/// @param connections to all stores
/// @param retry waits while the main store is not available
/// @param openedNanos a time before any cache was filled
record StorageStage(
        StoreConnection connection,
        List<StoreConnection> connections,
        StoreRetry retry,
        ResourceStores stores,
        CachedObjectStores caches,
        Encryption encryption,
        long openedNanos) {
    /// For a gateway that serves the history, and leaves the compaction to others.
    private static final Duration WINDOW_REFRESH = Duration.ofMinutes(1);

    /// This system property acts as `--watch-cache=false`, for tests that don't choose the flags.
    private static final String ALL_LARGE_PROPERTY = "leme.gateway.allKindsLarge";

    /// Waits for the stores, without a time limit.
    static StorageStage open(ServerSettings settings, int port, WiringContext context)
            throws InterruptedException {
        Closer closer = context.closer();
        StoreAccess main = settings.store();
        StorageSettings storage = settings.storage();
        Encryption encryption = openEncryption(storage, port, context);
        List<StoreConnection> connections = new ArrayList<>();
        Map<List<String>, LemeClient> clients = new HashMap<>();
        for (List<String> endpoints :
                Stream.concat(Stream.of(main.endpoints()), storage.overrides().values().stream())
                        .distinct()
                        .toList()) {
            StoreConnection connection =
                    closer.add(StoreConnection.to(main.at(endpoints), context.wallClock()));
            retry(endpoints)
                    .untilDone(
                            settings.api().activity().writable()
                                    ? connection::requireWritable
                                    : connection::requireReadable);
            connections.add(connection);
            clients.put(endpoints, connection.client());
        }

        var window = new ReadWindow();
        if (storage.history().isOn()) {
            retry(main.endpoints())
                    .untilDone(() -> window.refresh(connections.getFirst().client().kv()));
        }
        var stores =
                new ResourceStores(
                        settings,
                        clients,
                        format(storage, encryption, context),
                        encryption,
                        window,
                        new StoreCallMetrics(context.metrics()),
                        context.nanoTime());
        var caches =
                closer.add(
                        new CachedObjectStores(
                                stores,
                                CacheSettings.STANDARD,
                                indexes(settings, !context.gate().equals(WorkGate.NONE)),
                                context.memory(),
                                context.nanoTime()));
        encryption.onNewKeys(caches::retryUnreadable);
        startCompaction(
                settings, clients, window, caches::requestProgress, closer, context.wallClock());
        return new StorageStage(
                connections.getFirst(),
                connections,
                retry(main.endpoints()),
                stores,
                caches,
                encryption,
                context.nanoTime().getAsLong());
    }

    /// @param shared whether controllers in this process hold the cached objects too
    private static IndexSettings indexes(ServerSettings settings, boolean shared) {
        StorageSettings storage = settings.storage();
        IndexSettings.Threshold usual =
                shared ? IndexSettings.Threshold.FULL_HEAP : IndexSettings.Threshold.LARGE_TYPE;
        boolean caches = storage.cachesObjects() && !Boolean.getBoolean(ALL_LARGE_PROPERTY);
        return new IndexSettings(
                storage.indexFolder(),
                caches ? usual : IndexSettings.Threshold.NONE,
                new CountDownLatch(1));
    }

    private static StorageFormat format(
            StorageSettings storage, Encryption encryption, WiringContext context) {
        return new StorageFormat(
                context.schemas(),
                encryption::transformer,
                storage.protobuf() ? StorageEncoding.PROTOBUF : StorageEncoding.JSON);
    }

    /// Only the main store keeps a history.
    ///
    /// @param clients of all stores, by their endpoints
    /// @param window of the main store
    /// @param afterRecording see [Compactor#start]
    /// @param closer receives what is started
    private static void startCompaction(
            ServerSettings settings,
            Map<List<String>, LemeClient> clients,
            ReadWindow window,
            Runnable afterRecording,
            Closer closer,
            InstantSource clock) {
        LemeClient main = Objects.requireNonNull(clients.get(settings.store().endpoints()));
        HistoryRetention retention = settings.storage().history();
        Duration interval = settings.storage().compactionInterval();
        if (!settings.api().activity().maintains() || !interval.isPositive()) {
            if (retention.isOn()) {

                closer.add(
                        PeriodicTask.start(
                                "read-window", WINDOW_REFRESH, () -> window.refresh(main.kv())));
            }
            return;
        }
        closer.add(
                retention.isOn()
                        ? RetainingCompactor.start(
                                main, window, retention, interval, afterRecording, clock)
                        : Compactor.start(main.kv(), window, interval, afterRecording));
        clients.values().stream()
                .filter(each -> !each.equals(main))
                .forEach(each ->
                        closer.add(
                                Compactor.start(
                                        each.kv(), new ReadWindow(), interval, afterRecording)));
    }

    private static Encryption openEncryption(
            StorageSettings storage, int port, WiringContext context) {
        Encryption encryption =
                context.closer()
                        .add(
                                EncryptionFile.open(
                                        storage.encryption(),
                                        context.metrics(),
                                        () -> IdentityLease.name(ServiceUpkeep.hostName(), port),
                                        context.wallClock()));
        if (encryption.hasHealthCheck()) {
            context.lifecycle()
                    .addCheck(new HealthCheck(Encryption.HEALTH_CHECK, encryption::fault));
        }
        return encryption;
    }

    private static StoreRetry retry(List<String> endpoints) {
        return new StoreRetry(String.join(",", endpoints));
    }

    /// Reads from the stores which resources have no object in a namespace. The result is false for
    /// a resource of which that is not known.
    Predicate<Resource> emptyIn(String namespace) {
        Set<String> prefixes = stores.emptyIn(namespace, caches.objectCounts());
        return resource ->
                resource.form().map(ObjectForm::storageKey).filter(prefixes::contains).isPresent();
    }

    /// The reason why one of the stores can't be read; empty if all can.
    Optional<String> fault() {
        return connections.stream()
                .map(StoreConnection::fault)
                .flatMap(Optional::stream)
                .findFirst();
    }
}
