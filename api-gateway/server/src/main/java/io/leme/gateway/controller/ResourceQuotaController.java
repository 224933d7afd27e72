package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.plugin.ResourceQuotaAdmission;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceReflector;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.view.PodView;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps the status of resource quotas up to date for as long as the gateway runs. A namespace with
/// quotas is recalculated when one of its objects is created, changed or deleted, on request, and a
/// minute after the last time. A controller that was not started does nothing.
///
/// Threads. One follows the quotas; from the first quota on, one for each kind follows its objects.
/// Workers recalculate. The controller remembers which namespaces had quotas at their last
/// recalculation. At most one recalculation of a namespace is scheduled at a time; the longer the
/// last one took, the later the next one starts.
public final class ResourceQuotaController implements AutoCloseable {
    private static final GroupResource PODS = new GroupResource("", "pods");
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(1);
    private static final Duration MIN_DELAY = Duration.ofMillis(200);

    private static final int WORKERS = 2;

    /// The recalculation of a namespace takes at most a tenth of the time.
    private static final int MIN_IDLE_FACTOR = 10;

    private final LongSupplier nanoTime;
    private final ResourceQuotaReconciler reconciler;
    private final QuotaFences fences;
    private final WorkQueue<String> queue;
    private final Supplier<ResourceCatalog> catalogs;
    private final Set<String> namespacesWithQuotas = ConcurrentHashMap.newKeySet();
    private final Map<GroupResource, FollowedKind> followers = new HashMap<>();
    private final Map<String, Long> lastDurationNanos = new ConcurrentHashMap<>();
    private ResourceCatalog latest = new ResourceCatalog(List.of());

    /// The catalog for which the followers were last updated.
    private ResourceCatalog followed = latest;

    private @Nullable ResourceReflector quotas;
    private boolean objectsFollowed;
    private boolean closed;

    private record FollowedKind(FollowedResource resource, ResourceReflector reflector) {}

    /// @param catalogs supplies the current catalog
    /// @param clock for the grace periods of deleted pods
    public ResourceQuotaController(
            Supplier<ResourceCatalog> catalogs,
            QuotaFences fences,
            InstantSource clock,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.catalogs = catalogs;
        this.fences = fences;
        this.reconciler = new ResourceQuotaReconciler(catalogs, fences, clock);
        this.queue =
                new WorkQueue<>(
                        QueueThreads.platform("quota-visits"),
                        WORKERS,
                        ExponentialBackoff.upTo(RETRY_DELAY),
                        this::recalculate);
    }

    /// Starts following; returns at once.
    public synchronized void start() {
        follow(catalogs.get());
        quotas =
                follower(
                        catalogs.get().find(ResourceQuotaAdmission.QUOTAS).orElseThrow(),
                        ListOptions.ALL,
                        "quota-follower",
                        this::handleQuotas);
        quotas.start();
    }

    /// Adds resources that are no objects.
    ///
    /// @param usage of a namespace, by the names of these resources
    public void countAlso(Predicate<String> names, Function<String, Map<String, Long>> usage) {
        reconciler.countAlso(names, usage);
        namespacesWithQuotas.forEach(this::schedule);
    }

    /// The key that is written before a usage in the namespace is lowered.
    public String fenceKey(String namespace) {
        return fences.key(namespace);
    }

    /// Schedules the recalculation of a namespace, if it has quotas.
    public void recount(String namespace) {
        if (namespacesWithQuotas.contains(namespace)) {
            schedule(namespace);
        }
    }

    /// Follows the objects of the kinds of this catalog from now on, and of no others.
    public synchronized void follow(ResourceCatalog catalog) {
        latest = catalog;
        if (objectsFollowed) {
            syncReflectors();
        }
    }

    private synchronized void syncReflectors() {
        objectsFollowed = true;
        for (GroupVersionResource changed : latest.changedSince(followed)) {
            GroupResource name = changed.groupResource();
            Optional<Resource> served =
                    latest.versionsOf(name).stream()
                            .filter(each -> isCounted(each.definition()))
                            .findFirst();
            FollowedKind known = followers.get(name);
            if (known != null && served.isPresent()) {
                known.resource().replaceBy(served.get());
            } else if (known != null) {
                known.reflector().close();
                followers.remove(name);
            } else if (!closed && served.isPresent()) {
                var resource = new FollowedResource(served.get());
                ResourceReflector follower =
                        follower(
                                resource,
                                ListOptions.CHANGES,
                                "quota-" + name,
                                open -> handleObjects(name, open));
                followers.put(name, new FollowedKind(resource, follower));
                follower.start();
            }
        }
        followed = latest;
    }

    static boolean isCounted(ResourceDefinition definition) {
        return definition.namespaced()
                && definition.verbs().contains("watch")
                && !definition.resource().equals(ResourceQuotaAdmission.QUOTAS)
                && !definition.kind().kind().equals("Event");
    }

    private static ResourceReflector follower(
            Resource resource,
            ListOptions options,
            String thread,
            ResourceReflector.WatchHandler handler) {
        return new ResourceReflector(
                resource,
                options,
                new ResourceReflector.Pauses(RETRY_DELAY, RETRY_DELAY),
                thread,
                handler);
    }

    @Override
    public synchronized void close() {
        closed = true;
        queue.close();
        if (quotas != null) {
            quotas.close();
        }
        followers.values().forEach(each -> each.reflector().close());
    }

    private void handleQuotas(ObjectWatch open) throws InterruptedException {
        while (open.next() instanceof WatchSignal.Changed(var type, var quota, _)) {
            if (type == WatchSignal.ChangeType.DELETED) {
                continue;
            }
            if (namespacesWithQuotas.isEmpty()) {
                syncReflectors();
            }
            String namespace = quota.name().namespace();
            namespacesWithQuotas.add(namespace);
            queue.addAfter(namespace, isCalculated(quota.tree()) ? RESYNC_PERIOD : Duration.ZERO);
            if (type == WatchSignal.ChangeType.ADDED) {
                // Its objects may have changed while no watch was open.
                schedule(namespace);
            }
        }
    }

    /// Whether the status has each limit and its usage. Until then, objects are refused.
    private static boolean isCalculated(JsonNode quota) {
        JsonNode hard = quota.at("/spec/hard");
        JsonNode used = quota.at("/status/used");
        return hard.equals(quota.at("/status/hard"))
                && hard.propertyStream().allMatch(limit -> used.has(limit.getKey()));
    }

    private void handleObjects(GroupResource resource, ObjectWatch open)
            throws InterruptedException {
        boolean pods = resource.equals(PODS);
        // The watch has no initial state, and the one before it may have missed changes.
        namespacesWithQuotas.forEach(this::schedule);
        while (open.next() instanceof WatchSignal.Changed(var type, var object, _)) {
            String namespace = object.name().namespace();
            if (!(pods && type == WatchSignal.ChangeType.MODIFIED && hasSteadyUsage(object))) {
                recount(namespace);
            }
        }
    }

    /// A running pod changes often, and its usage stays the same unless its `spec` was changed.
    private static boolean hasSteadyUsage(ApiObject pod) {
        JsonNode tree = pod.view();
        return new PodView(tree).is(PodPhase.RUNNING)
                && tree.at("/metadata/generation").asLong(0) <= 1;
    }

    private void schedule(String namespace) {
        Duration share =
                Duration.ofNanos(lastDurationNanos.getOrDefault(namespace, 0L))
                        .multipliedBy(MIN_IDLE_FACTOR);
        queue.addAfter(namespace, share.compareTo(MIN_DELAY) > 0 ? share : MIN_DELAY);
    }

    /// An incomplete count is paced like any other, because it may take as long.
    private boolean recalculate(String namespace) {
        long start = nanoTime.getAsLong();
        ResourceQuotaReconciler.Outcome outcome = reconciler.recalculate(namespace);
        lastDurationNanos.put(namespace, nanoTime.getAsLong() - start);
        switch (outcome) {
            case NO_QUOTAS -> {
                namespacesWithQuotas.remove(namespace);
                lastDurationNanos.remove(namespace);
            }
            case COUNTED -> {
                namespacesWithQuotas.add(namespace);
                queue.addAfter(namespace, RESYNC_PERIOD);
            }
            case UNSETTLED -> {
                namespacesWithQuotas.add(namespace);
                schedule(namespace);
            }
            case FAILED -> schedule(namespace);
        }
        return true;
    }
}
