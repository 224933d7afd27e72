package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceReflector;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.clock.Timers;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Reconciles namespaces for as long as the gateway runs: active ones get their service account and
/// CA certificate, terminating ones are emptied and finalized.
///
/// Threads. Three follow the namespaces and those two objects. One reconciles new namespaces, one
/// checks the old ones, and [#DELETION_THREADS] empty the terminating ones, so that a new namespace
/// waits neither for the thousands that a start finds nor for the deletion of a large one.
public final class NamespaceController implements AutoCloseable {
    /// The delay between the deletion of a namespace and that of its content, about as long as in
    /// Kubernetes. Objects admitted by a gateway that had not yet seen the deletion are stored by
    /// then, and are deleted with the rest.
    public static final Duration DELETION_DELAY = Duration.ofSeconds(5);

    static final int DELETION_THREADS = 4;

    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.upTo(Duration.ofSeconds(5));

    /// Older namespaces are checked slowly, because they usually have their default ServiceAccount
    /// and `kube-root-ca.crt` already.
    private static final Duration NEW_FOR = Duration.ofMinutes(5);

    private static final Duration MAX_PAUSE = Duration.ofMillis(100);

    private final Duration deletionDelay;
    private final InstantSource clock;
    private final WorkQueue<String> activeQueue;
    private final WorkQueue<String> oldQueue;
    private final WorkQueue<String> terminatingQueue;
    private final List<ResourceReflector> followers = new ArrayList<>();

    private final Set<String> active = ConcurrentHashMap.newKeySet();

    private NamespaceController(
            Supplier<ResourceCatalog> catalogs,
            NamespaceControllerSettings settings,
            Duration deletionDelay,
            InstantSource clock) {
        this.deletionDelay = deletionDelay;
        this.clock = clock;
        NamespaceReconciler reconciler = new NamespaceReconciler(catalogs, settings, clock);
        this.activeQueue =
                new WorkQueue<>(
                        QueueThreads.platform("namespace-visits"),
                        1,
                        BACKOFF,
                        reconciler::reconcileActive);
        QueueThreads checks = QueueThreads.platform("namespace-checks");
        this.oldQueue =
                new WorkQueue<>(
                        checks,
                        1,
                        BACKOFF,
                        name -> reconcileAndPause(reconciler, name, checks.timers()));
        this.terminatingQueue =
                new WorkQueue<>(
                        QueueThreads.platform("namespace-emptying"),
                        DELETION_THREADS,
                        BACKOFF,
                        reconciler::reconcileTerminating);
        ResourceCatalog catalog = catalogs.get();
        follow(catalog, SystemObjectsBootstrap.NAMESPACES, ListOptions.ALL, this::read);
        if (settings.createsServiceAccounts()) {
            follow(
                    catalog,
                    NamespaceReconciler.SERVICE_ACCOUNTS,
                    ListOptions.ALL.named(NamespaceReconciler.DEFAULT_ACCOUNT),
                    open -> restore(open, _ -> false));
        }
        if (settings.rootAuthorities().isPresent()) {
            // Other bundles are completed only when the namespace is reconciled again, because
            // two publishers that disagree would otherwise overwrite each other without a pause.
            follow(
                    catalog,
                    NamespaceReconciler.CONFIG_MAPS,
                    ListOptions.ALL.named(NamespaceReconciler.CA_CONFIG_MAP),
                    open ->
                            restore(
                                    open,
                                    map -> !NamespaceReconciler.bundle(map).contains("-BEGIN")));
        }
    }

    /// Sleeps three times as long as the check took, up to [#MAX_PAUSE], because requests and
    /// indexes need the processors after a start.
    private static boolean reconcileAndPause(
            NamespaceReconciler reconciler, String name, Timers timers)
            throws InterruptedException {
        MonotonicTime start = timers.now();
        boolean done = reconciler.reconcileActive(name);
        Duration pause = start.until(timers.now()).multipliedBy(3);
        Thread.sleep(pause.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : pause);
        return done;
    }

    private void follow(
            ResourceCatalog catalog,
            GroupVersionResource resource,
            ListOptions selection,
            ResourceReflector.WatchHandler handler) {
        followers.add(
                new ResourceReflector(
                        catalog.find(resource).orElseThrow(),
                        selection,
                        new ResourceReflector.Pauses(BACKOFF.first(), BACKOFF.longest()),
                        "namespace-follower",
                        handler));
    }

    /// Reconciles the namespaces of objects that were deleted or damaged.
    private void restore(ObjectWatch open, Predicate<ObjectNode> damaged)
            throws InterruptedException {
        while (open.next() instanceof WatchSignal.Changed(var type, var object, _)) {
            if (type == WatchSignal.ChangeType.DELETED || damaged.test(object.tree())) {
                activeQueue.add(object.name().namespace());
            }
        }
    }

    /// @param catalogs supplies the current catalog; its kinds may change
    /// @param deletionDelay between the deletion of a namespace and that of its content, usually
    ///   [#DELETION_DELAY]
    /// @param clock for the times of conditions, and the delay after a deletion
    public static NamespaceController start(
            Supplier<ResourceCatalog> catalogs,
            NamespaceControllerSettings settings,
            Duration deletionDelay,
            InstantSource clock) {
        NamespaceController cleaner =
                new NamespaceController(catalogs, settings, deletionDelay, clock);
        cleaner.followers.forEach(ResourceReflector::start);
        return cleaner;
    }

    /// Reconciles all active namespaces. To be called after the CAs have changed.
    public void resync() {
        active.forEach(activeQueue::add);
    }

    @Override
    public void close() {
        activeQueue.close();
        oldQueue.close();
        terminatingQueue.close();
        followers.forEach(ResourceReflector::close);
    }

    private void read(ObjectWatch open) throws InterruptedException {
        // Each watch begins with all namespaces.
        active.clear();
        while (open.next() instanceof WatchSignal.Changed(var type, var object, _)) {
            ObjectMeta meta = object.meta();
            // A retry that is left from an earlier namespace of this name must not cut the delay.
            terminatingQueue.remove(meta.name());
            active.remove(meta.name());
            if (type != WatchSignal.ChangeType.DELETED) {
                meta.deletionTimestamp()
                        .map(this::remainingDelay)
                        .ifPresentOrElse(
                                delay -> terminatingQueue.addAfter(meta.name(), delay),
                                () -> {
                                    active.add(meta.name());
                                    (isOld(meta) ? oldQueue : activeQueue).add(meta.name());
                                });
            }
        }
    }

    private boolean isOld(ObjectMeta meta) {
        return meta.creationTimestamp().filter(clock.instant().minus(NEW_FOR)::isAfter).isPresent();
    }

    /// The rest of the delay. It never exceeds the whole delay, even if the clock of the gateway
    /// that deleted the namespace is ahead.
    private Duration remainingDelay(Instant deleted) {
        Duration remainingDelay = Duration.between(clock.instant(), deleted.plus(deletionDelay));
        return remainingDelay.compareTo(deletionDelay) > 0 ? deletionDelay : remainingDelay;
    }
}
