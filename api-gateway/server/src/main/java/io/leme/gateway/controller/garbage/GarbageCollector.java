package io.leme.gateway.controller.garbage;

import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceReflector;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.option.ResourceVersionMatch;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.workqueue.Backoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the metadata of all objects and deletes dependents whose owners are gone.
///
/// Threads. One monitor per resource changes the graph, and queues the objects that this concerns.
/// One worker deletes or releases them. The collector's lock guards the graph, and is never held
/// during a request.
public final class GarbageCollector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GarbageCollector.class);
    private static final Backoff BACKOFF = Backoff.upTo(Duration.ofSeconds(1));

    private final GarbageCollectorClient client = new GarbageCollectorClient();
    private final OwnerGraph graph = new OwnerGraph();
    private final Map<GroupResource, ResourceMonitor> monitors = new HashMap<>();

    /// The monitors whose initial list is not complete.
    private final Set<ResourceMonitor> unsynced = new HashSet<>();

    /// Holds uids of the graph.
    private final WorkQueue<String> queue =
            new WorkQueue<>(QueueThreads.platform("garbage-collector"), 1, BACKOFF, this::collect);

    private final Predicate<String> hasUnreadable;

    /// The uids of owners whose dependents were not all known when they were to be orphaned.
    private final Set<String> delayed = ConcurrentHashMap.newKeySet();

    private GarbageCollector(Predicate<String> hasUnreadable) {
        this.hasUnreadable = hasUnreadable;
    }

    /// Starts to follow the objects; returns at once.
    ///
    /// @param hasUnreadable whether a namespace, or the cluster for an empty one, has a value that
    ///   can't be read
    public static GarbageCollector start(ResourceCatalog catalog, Predicate<String> hasUnreadable) {
        GarbageCollector collector = new GarbageCollector(hasUnreadable);
        collector.follow(catalog);
        return collector;
    }

    /// Follows the objects of the kinds of this catalog from now on, and of no others.
    public synchronized void follow(ResourceCatalog catalog) {
        client.setCatalog(catalog);
        Map<GroupResource, Resource> wanted = new LinkedHashMap<>();
        for (Resource resource : catalog.all()) {
            boolean stored = resource.definition().verbs().contains("watch");
            if (stored && !resource.definition().kind().kind().equals("Event")) {
                wanted.putIfAbsent(resource.definition().resource().groupResource(), resource);
            }
        }
        for (ResourceMonitor monitor : List.copyOf(monitors.values())) {
            if (wanted.remove(monitor.groupResource()) == null) {
                monitor.close();
                listed(monitor, Set.of());
                monitors.remove(monitor.groupResource());
            }
        }
        wanted.forEach((name, resource) -> {
            var monitor = new ResourceMonitor(resource, this);
            monitors.put(name, monitor);
            unsynced.add(monitor);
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
        List<OwnerGraphNode.Owner> before =
                graph.find(node.uid()).map(OwnerGraphNode::owners).orElse(List.of());
        graph.put(node);
        enqueue(node.uid());
        // An owner whose reference was removed or changed may have nothing left to wait for.
        if (!before.equals(node.owners())) {
            before.forEach(owner -> enqueue(owner.uid()));
        }
    }

    /// The initial list of a monitor is complete: these are its objects.
    private synchronized void listed(ResourceMonitor monitor, Set<String> uids) {
        if (isCurrent(monitor)) {
            Set<String> missing = graph.of(monitor.resource());
            missing.removeAll(uids);
            missing.forEach(this::remove);
            if (unsynced.remove(monitor) && unsynced.isEmpty()) {
                graph.candidates().forEach(each -> queue.add(each.uid()));
            }
        }
    }

    /// A monitor that was closed may still report what it has read.
    private boolean isCurrent(ResourceMonitor monitor) {
        return monitor.equals(monitors.get(monitor.groupResource()));
    }

    private void remove(String uid) {
        queue.remove(uid);
        delayed.remove(uid);
        graph.remove(uid).ifPresent(node -> node.owners().forEach(owner -> enqueue(owner.uid())));
        graph.dependentsOf(uid).forEach(each -> enqueue(each.uid()));
    }

    private synchronized void enqueue(String uid) {
        if (graph.find(uid).filter(node -> !graph.isSettled(node)).isPresent()) {
            queue.add(uid);
        }
    }

    /// Empty until the initial lists of all resources are complete.
    private synchronized Optional<OwnerGraph.Family> familyOf(String uid) {
        return unsynced.isEmpty() ? graph.find(uid).map(graph::familyOf) : Optional.empty();
    }

    /// Deletes or releases one object if necessary.
    private boolean collect(String uid) {
        return familyOf(uid).map(this::collect).orElse(true);
    }

    private boolean collect(OwnerGraph.Family family) {
        OwnerGraphNode node = family.node();
        if (node.collectorFinalizers().contains(OwnerGraphNode.ORPHAN)) {
            return orphan(node, family.dependents());
        }
        if (!node.collectorFinalizers().isEmpty()) {
            awaitDependents(node, family.dependents());
        } else if (!node.owners().isEmpty()) {
            deleteUnlessOwned(family);
        }
        return true;
    }

    /// Removes the references to an owner, and then lets it go. It waits while a possible dependent
    /// can't be read, which would be deleted as soon as it is readable. After that the dependents
    /// are listed, because the graph learns of them later than the caches.
    private boolean orphan(OwnerGraphNode owner, List<OwnerGraphNode> known) {
        if (hasUnreadable.test(owner.name().namespace()) || !client.knowsAllKinds()) {
            if (delayed.add(owner.uid())) {
                LOG.warn(
                        "The deletion of {} waits until all its possible dependents can be read.",
                        owner.name());
            }
            return false;
        }
        List<OwnerGraphNode> dependents =
                delayed.contains(owner.uid()) ? client.listDependents(owner) : known;
        dependents.forEach(each -> client.removeOwnerReference(each, owner.uid()));
        client.removeFinalizer(owner, OwnerGraphNode.ORPHAN);
        return true;
    }

    /// Handles an object that is deleted in the foreground: the dependents that block it go first.
    private void awaitDependents(OwnerGraphNode node, List<OwnerGraphNode> dependents) {
        if (dependents.stream().noneMatch(each -> each.blocks(node.uid()))) {
            client.removeFinalizer(node, OwnerGraphNode.FOREGROUND);
        }
        // Held dependents are processed by their own events. In a cycle this would never end.
        dependents.stream()
                .filter(each -> each.collectorFinalizers().isEmpty())
                .forEach(each -> enqueue(each.uid()));
    }

    /// Deletes an object whose owners are all gone, or wait for it. If one owner stays, the object
    /// only loses its references to the others.
    private void deleteUnlessOwned(OwnerGraph.Family family) {
        OwnerGraphNode node = family.node();
        boolean ownerIsDeleting = false;
        List<String> leaving = new ArrayList<>();
        for (OwnerGraphNode.Owner owner : node.owners()) {
            OwnerGraphNode known = family.owners().get(owner);
            if (known == null ? !client.exists(owner, node) : known.isForegroundDeleting()) {
                leaving.add(owner.uid());
                ownerIsDeleting |= known != null;
            }
        }
        if (leaving.size() < node.owners().size()) {
            leaving.forEach(uid -> client.removeOwnerReference(node, uid));
            return;
        }
        List<OwnerGraphNode> dependents = family.dependents();
        boolean foreground = ownerIsDeleting && !dependents.isEmpty();
        if (foreground && dependents.stream().anyMatch(OwnerGraphNode::isForegroundDeleting)) {
            // The objects may own each other in a cycle, in which each would wait for the next.
            client.unblockOwners(node);
        }
        client.delete(
                node, foreground ? PropagationPolicy.FOREGROUND : PropagationPolicy.BACKGROUND);
    }

    /// Reports the changes of one resource to the collector, beginning with its present objects.
    /// When the watch ends, it starts again from the present state.
    private static final class ResourceMonitor implements AutoCloseable {
        private static final Duration PAUSE = Duration.ofSeconds(1);
        private static final ListOptions LIST_AND_WATCH =
                new ListOptions(
                        LabelSelector.EVERYTHING,
                        FieldSelector.EVERYTHING,
                        "",
                        ResourceVersionMatch.NOT_OLDER_THAN,
                        0,
                        "",
                        Optional.empty(),
                        true,
                        Optional.of(true));

        private final Resource resource;
        private final GarbageCollector collector;
        private final ResourceReflector follower;

        ResourceMonitor(Resource resource, GarbageCollector collector) {
            this.resource = resource;
            this.collector = collector;
            this.follower =
                    new ResourceReflector(
                            resource,
                            LIST_AND_WATCH,
                            new ResourceReflector.Pauses(PAUSE, PAUSE),
                            "garbage-" + resource.definition().resource().resource(),
                            this::handle);
        }

        GroupResource groupResource() {
            return resource.definition().resource().groupResource();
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

        private void handle(ObjectWatch open) throws InterruptedException {
            Set<String> present = new HashSet<>();
            var series = new TextTree.Series();
            boolean reading = true;
            while (true) {
                switch (open.next()) {
                    case WatchSignal.Changed(var type, var object, _) -> {
                        ObjectMeta meta =
                                reading ? ObjectMeta.of(object.view(series)) : object.meta();
                        OwnerGraphNode node = OwnerGraphNode.of(resource, object, meta);
                        if (reading) {
                            present.add(node.uid());
                        }
                        collector.changed(this, type, node);
                    }
                    case WatchSignal.Bookmark(long _, boolean initialEventsEnd) -> {
                        if (initialEventsEnd) {
                            reading = false;
                            collector.listed(this, present);
                            present.clear();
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
