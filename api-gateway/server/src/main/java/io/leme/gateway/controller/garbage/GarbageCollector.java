package io.leme.gateway.controller.garbage;

import io.leme.gateway.controller.FollowedResource;
import io.leme.gateway.controller.garbage.GarbageCollectorClient.OwnerState;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceReflector;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the metadata of all objects and deletes dependents whose owners are gone.
///
/// Threads. One monitor per resource changes the graph, and queues the objects that this concerns.
/// Workers delete or release them. The work on a key writes only that object, so that none holds up
/// another. The collector's lock guards the graph, and is never held during a request.
public final class GarbageCollector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GarbageCollector.class);
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.upTo(Duration.ofSeconds(10));
    private static final int WORKERS = 2;

    private final GarbageCollectorClient client;
    private final OwnerGraph graph = new OwnerGraph();
    private final Map<GroupResource, ResourceMonitor> monitors = new HashMap<>();

    /// The kinds whose initial list is not complete.
    private final Set<GroupKind> unsynced = new HashSet<>();

    /// These objects had work left when they were last queued, and may wait for a kind to be
    /// listed.
    private final Set<String> unsettled = new HashSet<>();

    /// Holds uids of the graph.
    private final WorkQueue<String> queue =
            new WorkQueue<>(
                    QueueThreads.platform("garbage-collector"), WORKERS, BACKOFF, this::collect);

    private final Predicate<String> hasUnreadable;

    /// The uids of owners whose dependents were not all known when they were to be released.
    private final Set<String> delayed = ConcurrentHashMap.newKeySet();

    private GarbageCollector(Predicate<String> hasUnreadable, GarbageCollectorClient client) {
        this.client = client;
        this.hasUnreadable = hasUnreadable;
    }

    /// Starts to follow the objects; returns at once.
    ///
    /// @param hasUnreadable whether a namespace, or the cluster for an empty one, has a value that
    ///   can't be read
    /// @param emptyIn finds, by a live read, resources that have no object in a namespace
    public static GarbageCollector start(
            ResourceCatalog catalog,
            Predicate<String> hasUnreadable,
            Function<String, Predicate<Resource>> emptyIn) {
        var collector = new GarbageCollector(hasUnreadable, new GarbageCollectorClient(emptyIn));
        collector.follow(catalog);
        return collector;
    }

    /// Follows the objects of the kinds of this catalog from now on, and of no others.
    public synchronized void follow(ResourceCatalog catalog) {
        Map<GroupResource, Resource> wanted = new HashMap<>();
        for (GroupVersionResource changed : client.setCatalog(catalog)) {
            GroupResource name = changed.groupResource();
            Optional<Resource> served =
                    catalog.versionsOf(name).stream()
                            .filter(GarbageCollectorClient::isCollected)
                            .findFirst();
            ResourceMonitor monitor = monitors.get(name);
            if (monitor == null) {
                served.ifPresent(resource -> wanted.put(name, resource));
            } else if (served.isPresent()) {
                monitor.resource.replaceBy(served.get());
            } else {
                monitor.close();
                listed(monitor, Set.of());
                monitors.remove(name);
            }
        }
        wanted.forEach((name, resource) -> {
            var monitor = new ResourceMonitor(new FollowedResource(resource), this);
            monitors.put(name, monitor);
            unsynced.add(monitor.groupKind());
            monitor.start();
        });
    }

    @Override
    public synchronized void close() {
        monitors.values().forEach(ResourceMonitor::close);
        queue.close();
    }

    private synchronized void changed(
            ResourceMonitor monitor, WatchSignal.ChangeType type, OwnerGraphNode node) {
        if (!isCurrent(monitor)) {
            return;
        }
        if (type == WatchSignal.ChangeType.DELETED) {
            remove(node.uid());
            return;
        }
        OwnerGraphNode before = graph.find(node.uid()).orElse(null);
        graph.put(node);
        enqueue(node.uid());
        if (node.awaitsDependents()
                && (before == null || !before.terminating() || before.policy() != node.policy())) {
            graph.dependentsOf(node.uid()).forEach(each -> enqueue(each.uid()));
        }
        // An owner whose reference was removed or changed may have nothing left to wait for.
        if (before != null && !before.owners().equals(node.owners())) {
            before.owners().forEach(owner -> enqueue(owner.uid()));
        }
    }

    /// The initial list of a monitor is complete: these are its objects.
    private synchronized void listed(ResourceMonitor monitor, Set<String> uids) {
        if (isCurrent(monitor)) {
            graph.missingFrom(monitor.resource(), uids).forEach(this::remove);
            if (unsynced.remove(monitor.groupKind())) {
                List.copyOf(unsettled).forEach(this::enqueue);
            }
        }
    }

    /// A monitor that was closed may still report what it has read.
    private boolean isCurrent(ResourceMonitor monitor) {
        return monitor.equals(monitors.get(monitor.groupResource()));
    }

    private void remove(String uid) {
        queue.remove(uid);
        unsettled.remove(uid);
        delayed.remove(uid);
        graph.remove(uid).ifPresent(node -> node.owners().forEach(owner -> enqueue(owner.uid())));
        graph.dependentsOf(uid).forEach(each -> enqueue(each.uid()));
    }

    private void enqueue(String uid) {
        if (due(uid).isPresent()) {
            queue.add(uid);
        }
    }

    /// Empty if the object needs no work. Its owners are not looked up one by one while their kinds
    /// are still being listed.
    private synchronized Optional<OwnerGraphNode> due(String uid) {
        Optional<OwnerGraphNode> found = graph.find(uid).filter(node -> !graph.isSettled(node));
        if (found.isPresent()) {
            unsettled.add(uid);
        } else {
            unsettled.remove(uid);
        }
        return found.filter(node ->
                node.owners().stream().noneMatch(owner -> unsynced.contains(owner.groupKind())));
    }

    private synchronized <T> T locked(Supplier<T> read) {
        return read.get();
    }

    private boolean collect(String uid) {
        return due(uid).map(this::collect).orElse(true);
    }

    private boolean collect(OwnerGraphNode node) {
        for (OwnerGraphNode.Owner owner : node.owners()) {
            if (locked(() -> graph.find(owner.uid()))
                    .filter(OwnerGraphNode::isOrphaning)
                    .isPresent()) {
                client.removeOwnerReference(node, owner.uid());
                return true;
            }
        }
        if (node.awaitsDependents()) {
            return release(node);
        }
        // A second delete could change the policy of the first.
        return node.terminating() || deleteUnlessOwned(node);
    }

    /// Lets an owner go when no dependent blocks it. The graph is no evidence of that, because a
    /// watch may report a dependent late.
    private boolean release(OwnerGraphNode owner) {
        if (isBlocked(owner)) {
            return true;
        }
        if (waitsForUnreadable(owner)) {
            return false;
        }
        // A value that has become readable may have an old revision.
        boolean wasDelayed = delayed.contains(owner.uid());
        if (client.isBlocked(owner, wasDelayed ? Map.of() : revisions())) {
            return false;
        }
        // Both are asked again, because they may have changed meanwhile.
        if (isBlocked(owner) || (owner.isOrphaning() && waitsForUnreadable(owner))) {
            return false;
        }
        client.removeFinalizer(
                owner, owner.isOrphaning() ? OwnerGraphNode.ORPHAN : OwnerGraphNode.FOREGROUND);
        return true;
    }

    /// Any value that can't be read may be a dependent that has to be orphaned. A deletion in the
    /// foreground waits only for likely dependents, because one that it misses is collected later.
    private boolean waitsForUnreadable(OwnerGraphNode owner) {
        boolean any = hasUnreadable.test(owner.name().namespace());
        boolean waits =
                owner.isOrphaning()
                        ? any || !client.knowsAllKinds()
                        : any && client.hasUnreadableNamedAfter(owner);
        if (waits && delayed.add(owner.uid())) {
            LOG.warn(
                    "The deletion of {} waits until its possible dependents can be read.",
                    owner.name());
        }
        return waits;
    }

    private synchronized Map<GroupResource, Long> revisions() {
        return monitors.values().stream()
                .collect(Collectors.toMap(ResourceMonitor::groupResource, each -> each.revision));
    }

    private synchronized boolean isBlocked(OwnerGraphNode owner) {
        return !unsynced.isEmpty()
                || graph.dependentsOf(owner.uid()).anyMatch(each -> each.blocks(owner));
    }

    /// Deletes an object whose owners are all gone, or wait for it. If one owner stays, the object
    /// only loses its references to the others.
    ///
    /// @return false if the object stays, because no watch may ever report an owner that the graph
    ///   lacks
    private boolean deleteUnlessOwned(OwnerGraphNode node) {
        boolean awaited = false;
        List<String> leaving = new ArrayList<>();
        for (OwnerGraphNode.Owner owner : node.owners()) {
            OwnerState state =
                    client.stateOf(owner, node, locked(() -> graph.formerResourceOf(owner.uid())));
            if (state == OwnerState.UNKNOWN) {
                return false;
            }
            if (state != OwnerState.PRESENT) {
                leaving.add(owner.uid());
            }
            awaited |= state == OwnerState.WAITING;
        }
        if (leaving.size() < node.owners().size()) {
            leaving.forEach(uid -> client.removeOwnerReference(node, uid));
            return false;
        }
        return awaited ? deleteAwaited(node) : client.delete(node, node.policy());
    }

    /// Passes a deletion in the foreground on to an object's own dependents, once they are known.
    private boolean deleteAwaited(OwnerGraphNode node) {
        if (!locked(unsynced::isEmpty)) {
            return false;
        }
        List<OwnerGraphNode> dependents = locked(() -> graph.dependentsOf(node.uid()).toList());
        if (dependents.stream().anyMatch(OwnerGraphNode::isForegroundDeleting)) {
            // The objects may own each other in a cycle, in which each would wait for the next.
            client.unblockOwners(node);
        }
        return client.delete(
                node, dependents.isEmpty() ? node.policy() : PropagationPolicy.FOREGROUND);
    }

    /// Reports the changes of one resource to the collector, beginning with its present objects.
    /// When the watch ends, it starts again from the present state.
    private static final class ResourceMonitor implements AutoCloseable {
        private static final Duration PAUSE = Duration.ofSeconds(1);

        private final FollowedResource resource;
        private final GarbageCollector collector;
        private final ResourceReflector follower;

        /// The graph has all changes before this revision.
        private volatile long revision;

        ResourceMonitor(FollowedResource resource, GarbageCollector collector) {
            this.resource = resource;
            this.collector = collector;
            this.follower =
                    new ResourceReflector(
                            resource,
                            GarbageCollectorClient.LIST_AND_WATCH,
                            new ResourceReflector.Pauses(PAUSE, PAUSE),
                            "garbage-" + resource.definition().resource().resource(),
                            this::handle);
        }

        GroupResource groupResource() {
            return resource.definition().resource().groupResource();
        }

        GroupKind groupKind() {
            return resource.definition().kind().groupKind();
        }

        Resource resource() {
            return resource;
        }

        void start() {
            follower.start();
        }

        @Override
        public void close() {
            follower.close();
        }

        /// Such an address may have the uid of its service, whose node it would replace.
        private boolean isAddressOfService(ObjectMeta meta) {
            return resource.definition().kind().kind().equals("IPAddress")
                    && !meta.isTerminating()
                    && "ipallocator.k8s.io"
                            .equals(meta.label("ipaddress.kubernetes.io/managed-by"));
        }

        private void handle(ObjectWatch open) throws InterruptedException {
            Set<String> present = new HashSet<>();
            var series = new TextTree.Series();
            boolean reading = true;
            revision = 0;
            while (true) {
                switch (open.next()) {
                    case WatchSignal.Changed(var type, var object, _) -> {
                        ObjectMeta meta =
                                reading ? ObjectMeta.of(object.view(series)) : object.meta();
                        OwnerGraphNode node = OwnerGraphNode.of(resource, object, meta);
                        if (reading) {
                            present.add(node.uid());
                        }
                        if (!isAddressOfService(meta)) {
                            collector.changed(this, type, node);
                        }
                        revision = reading ? 0 : object.resourceVersion();
                    }
                    case WatchSignal.Bookmark(long at, boolean initialEventsEnd) -> {
                        if (initialEventsEnd) {
                            reading = false;
                            collector.listed(this, present);
                            present.clear();
                            revision = at;
                        }
                    }
                    case WatchSignal.Failed _, WatchSignal.Ended _ -> {
                        return;
                    }
                }
            }
        }
    }
}
