package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.IdempotentCreator;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.registry.generic.UnservedKinds;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Keeps an `APIService` for each group and version that the gateway serves itself, as
/// kube-apiserver does.
///
/// Threads: one does the work, whenever the served kinds have changed or an object was deleted.
public final class LocalApiServices implements AutoCloseable {
    /// The resource `apiservices`.
    public static final GroupVersionResource RESOURCE =
            new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices");

    private static final String MANAGED = "kube-aggregator.kubernetes.io/automanaged";
    private static final String WHILE_SERVED = "true";

    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.upTo(Duration.ofSeconds(1));

    private final IdempotentCreator ensuring;
    private final List<GroupVersion> builtIn;
    private final ResourceInformer deletions;

    /// An empty key stands for all groups and versions.
    private final WorkQueue<Optional<GroupVersion>> queue;

    private volatile ResourceCatalog wanted;

    /// Until the custom kinds are known, their objects must not be taken for leftovers.
    private volatile boolean knowsCustomKinds;

    private LocalApiServices(ResourceCatalog served) {
        this.ensuring = new IdempotentCreator(served);
        this.builtIn = List.copyOf(served.groupVersions());
        this.queue =
                new WorkQueue<>(QueueThreads.virtual("api-services"), 1, BACKOFF, this::reconcile);
        this.wanted = served;
        this.deletions =
                ResourceInformer.start(ensuring.resource(RESOURCE), new DeletionListener());
    }

    /// Has deleted objects made again.
    private final class DeletionListener implements ResourceInformer.Listener {
        private boolean watching;

        /// An object may have come and gone before the watch began.
        @Override
        public void synced() {
            if (!watching) {
                watching = true;
                wake();
            }
        }

        @Override
        public void put(NamespacedName name, ObjectNode object) {
            // Existing objects are left as they are.
        }

        @Override
        public void remove(NamespacedName name) {
            String[] parts = name.name().split("\\.", 2);
            if (parts.length == 2) {
                var api = new GroupVersion(parts[1], parts[0]);
                if (wanted.serves(api)) {
                    queue.add(Optional.of(api));
                }
            }
        }
    }

    /// @param served the built-in kinds, which all gateways serve
    public static LocalApiServices start(ResourceCatalog served) {
        var services = new LocalApiServices(served);
        services.wake();
        return services;
    }

    /// Adapts the objects to what is served from now on.
    ///
    /// @param served read under a lock, so that of two concurrent calls the newer catalog stays
    public synchronized void follow(Supplier<ResourceCatalog> served) {
        ResourceCatalog before = wanted;
        wanted = served.get();
        if (!knowsCustomKinds) {
            knowsCustomKinds = true;
            wake();
            return;
        }
        wanted.changedSince(before).stream()
                .map(GroupVersionResource::groupVersion)
                .filter(each -> wanted.serves(each) != before.serves(each))
                .forEach(each -> queue.add(Optional.of(each)));
    }

    private void wake() {
        queue.add(Optional.empty());
    }

    @Override
    public void close() {
        deletions.close();
        queue.close();
    }

    private boolean reconcile(Optional<GroupVersion> only) {
        boolean deletes = knowsCustomKinds;
        ResourceCatalog served = wanted;
        Resource apis = ensuring.resource(RESOURCE);
        Set<String> present = new HashSet<>();
        Map<String, ApiObject> left = new HashMap<>();
        ListOptions scope =
                only.map(each -> ListOptions.ALL.named(name(each))).orElse(ListOptions.ALL);
        for (ApiObject each : apis.listReadable("", scope).items()) {
            present.add(each.meta().name());
            if (deletes && isKeptWhileServed(each)) {
                left.put(each.meta().name(), each);
            }
        }
        List<GroupVersion> missing = new ArrayList<>();
        Collection<GroupVersion> needed =
                only.isEmpty()
                        ? served.groupVersions()
                        : only.filter(served::serves).stream().toList();
        for (GroupVersion each : needed) {
            left.remove(name(each));
            if (!present.contains(name(each)) && !each.equals(RESOURCE.groupVersion())) {
                missing.add(each);
            }
        }
        missing.forEach(each -> ensuring.ensure(RESOURCE, "", object(each)));
        boolean done = true;
        for (ApiObject each : left.values()) {
            JsonNode spec = each.tree().path("spec");
            var api = new GroupVersion(spec.path("group").asText(), spec.path("version").asText());
            if (new UnservedKinds(served).isDefined(api)) {
                // Another gateway is ahead of this one.
                continue;
            }
            // An add-on may be applied over the object meanwhile.
            ApiDeleteOptions unchanged = ApiDeleteOptions.DEFAULT.at(each.resourceVersion());
            done &= ControllerWrites.delete(apis, RequestContext.GATEWAY, each.name(), unchanged);
        }
        return done;
    }

    /// An add-on that was applied over such an object has left the label on it, and named its
    /// service.
    private static boolean isKeptWhileServed(ApiObject api) {
        return api.meta().labels().getOrDefault(MANAGED, "").equals(WHILE_SERVED)
                && !api.tree().path("spec").hasNonNull("service");
    }

    private ObjectNode object(GroupVersion served) {
        ObjectNode api =
                SystemObjectsBootstrap.object(
                        RESOURCE.groupVersion().toString(), "APIService", name(served));
        api.withObject("/metadata/labels")
                .put(MANAGED, builtIn.contains(served) ? "onstart" : WHILE_SERVED);
        ObjectNode spec = api.putObject("spec").put("version", served.version());
        JsonFields.putUnlessEmpty(spec, "group", served.group());
        spec.put("groupPriorityMinimum", ApiPriorities.ofGroup(served.group()));
        spec.put("versionPriority", ApiPriorities.ofVersion(served));
        return api;
    }

    private static String name(GroupVersion served) {
        return served.version() + "." + served.group();
    }
}
