package io.leme.gateway.controller.garbage;

import io.leme.gateway.controller.garbage.GarbageCollectorClient.OwnerState;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.ContinueToken;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the changes of all objects and deletes dependents whose owners are gone.
///
/// Threads. One monitor per resource queues the objects that its changes concern. Workers delete or
/// release them. The work on a key writes only that object, so that none holds up another.
public final class GarbageCollector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GarbageCollector.class);
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.upTo(Duration.ofSeconds(10));
    private static final int WORKERS = 2;

    /// Watches mostly fail together, and are opened again within this time.
    private static final Duration SEARCH_DELAY = Duration.ofSeconds(2);

    /// A search queues as many objects, and then goes to the end of the queue.
    private static final int PAGE_OBJECTS = 500;

    private final GarbageCollectorClient client;
    private final Map<GroupResource, ResourceMonitor> monitors = new ConcurrentHashMap<>();
    private final WorkQueue<Task> queue =
            new WorkQueue<>(
                    QueueThreads.platform("garbage-collector"), WORKERS, BACKOFF, this::process);
    private final Predicate<String> hasUnreadable;

    /// The owners that wait for their dependents, by their uids.
    private final Map<String, OwnerGraphNode> waiting = new ConcurrentHashMap<>();

    /// The uids of owners whose dependents were not all known when they were to be released.
    private final Set<String> delayed = ConcurrentHashMap.newKeySet();

    private sealed interface Task {}

    /// Deletes or releases an object if that is due.
    ///
    /// @param cause an owner that is gone or waits, as it was last seen. The reference to it may
    ///   name a kind that is not served.
    private record Collect(Resource resource, NamespacedName name, Optional<OwnerGraphNode> cause)
            implements Task {
        Collect(OwnerGraphNode node) {
            this(node.resource(), node.name(), Optional.empty());
        }

        @Override
        public String toString() {
            return resource.definition().resource().groupResource() + " " + name;
        }
    }

    /// Looks for work among the objects of a resource.
    ///
    /// @param owner whose dependents are looked at; empty for all objects that have an owner or are
    ///   being deleted
    /// @param token where it goes on
    private record Search(Resource resource, Optional<OwnerGraphNode> owner, String token)
            implements Task {
        @Override
        public String toString() {
            return "the dependents among " + resource.definition().resource().groupResource();
        }
    }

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
        List<ResourceMonitor> added = new ArrayList<>();
        for (GroupVersionResource changed : client.setCatalog(catalog)) {
            GroupResource name = changed.groupResource();
            Optional<Resource> served =
                    catalog.versionsOf(name).stream()
                            .filter(GarbageCollectorClient::isCollected)
                            .findFirst();
            ResourceMonitor monitor = monitors.get(name);
            if (served.isEmpty()) {
                Optional.ofNullable(monitor).ifPresent(ResourceMonitor::withdraw);
            } else if (monitor != null && !monitor.isWithdrawn()) {
                monitor.resource().replaceBy(served.get());
            } else {
                added.add(new ResourceMonitor(served.get(), this));
                monitors.put(name, added.getLast());
                if (monitor != null) {
                    monitor.close();
                    searchAll();
                }
            }
        }
        added.forEach(ResourceMonitor::start);
    }

    @Override
    public synchronized void close() {
        monitors.values().forEach(ResourceMonitor::close);
        queue.close();
    }

    /// A monitor has opened a watch.
    ///
    /// @param hasMissedChanges whether owners may have gone since its last one
    void watching(ResourceMonitor monitor, boolean hasMissedChanges) {
        if (hasMissedChanges) {
            searchAll();
        } else {
            queue.add(new Search(monitor.resource(), Optional.empty(), ""));
        }
    }

    private void searchAll() {
        waiting.clear();
        served().forEach(each ->
                queue.addAfter(new Search(each, Optional.empty(), ""), SEARCH_DELAY));
    }

    /// The monitor of a withdrawn kind has reported its last change.
    void ended(ResourceMonitor monitor) {
        monitors.values().remove(monitor);
        monitor.close();
    }

    /// The resources that are being watched. The others are searched when their watches begin.
    private Stream<Resource> served() {
        return monitors.values().stream()
                .filter(each -> each.isStarted() && !each.isWithdrawn())
                .map(ResourceMonitor::resource);
    }

    void changed(Resource resource, WatchSignal.Changed change) {
        if (isAddressOfService(resource, change.object())) {
            return;
        }
        var node = OwnerGraphNode.of(resource, change.object());
        boolean deleted = change.type() == WatchSignal.ChangeType.DELETED;
        if (deleted || !node.awaitsDependents()) {
            waiting.remove(node.uid());
            delayed.remove(node.uid());
        }
        if (deleted) {
            wake(node.owners());
            searchDependents(node);
        } else if (node.terminating() || !node.owners().isEmpty() || !waiting.isEmpty()) {
            ApiObject previous = change.previous();
            List<OwnerGraphNode.Owner> before =
                    previous == null ? List.of() : OwnerGraphNode.ownersOf(previous.meta());
            if (!before.equals(node.owners())) {
                wake(before);
            }
            if (node.awaitsDependents() || !before.equals(node.owners())) {
                queue.add(new Collect(node));
            }
        }
    }

    /// Such an address may have the uid of its service, and its allocator deletes it.
    private static boolean isAddressOfService(Resource resource, ApiObject object) {
        return resource.definition().kind().kind().equals("IPAddress")
                && !object.meta().isTerminating()
                && "ipallocator.k8s.io".equals(object.label("ipaddress.kubernetes.io/managed-by"));
    }

    /// Queues those owners that may have nothing left to wait for.
    private void wake(List<OwnerGraphNode.Owner> owners) {
        for (OwnerGraphNode.Owner each : owners) {
            Optional.ofNullable(waiting.get(each.uid())).map(Collect::new).ifPresent(queue::add);
        }
    }

    private void searchDependents(OwnerGraphNode owner) {
        ObjectReference reference = ObjectReference.owner(owner.uid());
        served().filter(each ->
                        each.definition().namespaced() || owner.name().namespace().isEmpty())
                .filter(each -> each.stored().mayHave(reference))
                .forEach(each -> queue.add(new Search(each, Optional.of(owner), "")));
    }

    private boolean process(Task task) {
        return switch (task) {
            case Collect(var resource, var name, var cause) ->
                    !isServed(resource) || collect(resource, name, cause);
            case Search search -> !isServed(search.resource) || search(search);
        };
    }

    private boolean collect(
            Resource resource, NamespacedName name, Optional<OwnerGraphNode> cause) {
        Optional<OwnerGraphNode> node = GarbageCollectorClient.findCached(resource, name);
        if (node.isEmpty()) {
            // Its deletion may have been reported before it began to wait.
            waiting.values()
                    .removeIf(each -> each.name().equals(name) && each.resource().equals(resource));
        }
        return node.isEmpty() || collect(node.get(), cause);
    }

    private boolean isServed(Resource resource) {
        ResourceMonitor monitor = monitors.get(resource.definition().resource().groupResource());
        return monitor != null && !monitor.isWithdrawn() && monitor.resource().equals(resource);
    }

    /// Pages need not be of one revision, because the monitors report what changes meanwhile.
    ///
    /// @return false if the index of the resource is not there yet
    private boolean search(Search search) {
        SelectionPredicate selection =
                search.owner
                        .map(owner ->
                                SelectionPredicate.namespace(owner.name().namespace())
                                        .with(ObjectReference.owner(owner.uid())))
                        .orElse(SelectionPredicate.EVERYTHING.with(ObjectReference.COLLECTABLE))
                        .with(OnUnreadable.SKIP);
        ObjectPage page;
        try {
            page =
                    search.resource
                            .stored()
                            .list(
                                    new ListQuery(
                                            selection,
                                            GarbageCollectorClient.CACHED,
                                            PAGE_OBJECTS,
                                            search.token));
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.TOO_MANY_REQUESTS);
            return false;
        }
        for (ApiObject each : page.items()) {
            if (!isAddressOfService(search.resource, each)
                    && (search.owner.isPresent()
                            || !isSettled(OwnerGraphNode.of(search.resource, each)))) {
                queue.add(new Collect(search.resource, each.name(), search.owner));
            }
        }
        if (!page.continueToken().isEmpty()) {
            var next =
                    new ContinueToken(
                            ContinueToken.NEWEST,
                            ContinueToken.parse(page.continueToken()).start());
            queue.add(new Search(search.resource, search.owner, next.encode()));
        }
        return true;
    }

    /// Whether the collector has nothing to do for an object: it holds no finalizer of it, and all
    /// its owners exist and don't wait for it. A later change of an owner queues it again.
    private boolean isSettled(OwnerGraphNode node) {
        return !node.awaitsDependents()
                && node.owners().stream()
                        .allMatch(owner ->
                                findWatched(owner, node)
                                        .filter(found -> !found.awaitsDependents())
                                        .isPresent());
    }

    /// An owner whose later changes will be reported; empty if there is none.
    private Optional<OwnerGraphNode> findWatched(OwnerGraphNode.Owner owner, OwnerGraphNode node) {
        return client.findCached(owner, node)
                .filter(found ->
                        Optional.ofNullable(monitors.get(found.groupResource()))
                                .filter(ResourceMonitor::isStarted)
                                .isPresent());
    }

    private boolean collect(OwnerGraphNode node, Optional<OwnerGraphNode> cause) {
        for (OwnerGraphNode.Owner owner : node.owners()) {
            OwnerGraphNode known = waiting.get(owner.uid());
            if (known != null && known.isOrphaning()) {
                client.removeOwnerReference(node, owner.uid());
                return true;
            }
        }
        if (node.awaitsDependents()) {
            return release(node);
        }
        // A second delete could change the policy of the first.
        return node.terminating() || isSettled(node) || deleteUnlessOwned(node, cause);
    }

    /// Lets an owner go when no dependent blocks it. The caches are no evidence of that, because
    /// they may lag.
    private boolean release(OwnerGraphNode owner) {
        OwnerGraphNode before = waiting.put(owner.uid(), owner);
        if (before == null || before.policy() != owner.policy()) {
            searchDependents(owner);
        }
        // The unreadable values are asked for twice, because one may have appeared meanwhile.
        if (client.hasCachedDependent(owner, each -> each.blocks(owner))
                || waitsForUnreadable(owner)
                || client.isBlocked(owner)
                || (owner.isOrphaning() && waitsForUnreadable(owner))) {
            return false;
        }
        client.removeFinalizer(
                owner, owner.isOrphaning() ? OwnerGraphNode.ORPHAN : OwnerGraphNode.FOREGROUND);
        waiting.remove(owner.uid());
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

    /// Deletes an object whose owners are all gone, or wait for it. If one owner stays, the object
    /// only loses its references to the others.
    ///
    /// @return false if the object stays, because no watch may ever report an owner that the caches
    ///   lack
    private boolean deleteUnlessOwned(OwnerGraphNode node, Optional<OwnerGraphNode> cause) {
        boolean awaited = false;
        List<String> leaving = new ArrayList<>();
        for (OwnerGraphNode.Owner owner : node.owners()) {
            Optional<Resource> former =
                    cause.filter(each -> each.uid().equals(owner.uid()))
                            .map(OwnerGraphNode::resource);
            OwnerState state = client.stateOf(owner, node, former);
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
        return node.owners().isEmpty()
                || (awaited ? deleteAwaited(node) : client.delete(node, node.policy()));
    }

    /// Passes a deletion in the foreground on to an object's own dependents.
    private boolean deleteAwaited(OwnerGraphNode node) {
        if (!client.hasCachedDependent(node, _ -> true)) {
            return client.delete(node, node.policy());
        }
        if (client.hasCachedDependent(node, OwnerGraphNode::isForegroundDeleting)) {
            // The objects may own each other in a cycle, in which each would wait for the next.
            client.unblockOwners(node);
        }
        return client.delete(node, PropagationPolicy.FOREGROUND);
    }
}
