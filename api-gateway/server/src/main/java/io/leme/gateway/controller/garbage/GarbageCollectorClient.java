package io.leme.gateway.controller.garbage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.controller.ControllerWrites;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.UnservedKinds;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadErrors;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.ParallelRequests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Reads and changes objects for the collector. Each operation is idempotent.
final class GarbageCollectorClient {
    private static final RequestContext COLLECTOR =
            RequestContext.ofController("generic-garbage-collector");

    static final ReadVersion CACHED = new ReadVersion.Any();

    /// So much of an owner's name is left at least in the names that are generated from it.
    private static final int KEPT_PREFIX = 40;

    private final Function<String, Predicate<Resource>> emptyIn;
    private volatile ResourceCatalog catalog = new ResourceCatalog(List.of());

    /// What the store says of an owner.
    enum OwnerState {
        PRESENT,
        /// It is deleted in the foreground.
        WAITING,
        ABSENT,
        /// Its kind or version is not served, or it is namespaced and its dependent is not.
        UNKNOWN
    }

    GarbageCollectorClient(Function<String, Predicate<Resource>> emptyIn) {
        this.emptyIn = emptyIn;
    }

    /// @return the paths of the resources that have changed
    Set<GroupVersionResource> setCatalog(ResourceCatalog current) {
        Set<GroupVersionResource> changed = current.changedSince(catalog);
        catalog = current;
        return changed;
    }

    boolean knowsAllKinds() {
        try {
            new UnservedKinds(catalog).requireNone();
            return true;
        } catch (ApiException notAll) {
            return false;
        }
    }

    /// Whether the caches know a dependent of an object that meets a condition.
    boolean hasCachedDependent(OwnerGraphNode owner, Predicate<OwnerGraphNode> condition) {
        SelectionPredicate dependents = dependentsOf(owner).with(OnUnreadable.SKIP);
        return collected(owner)
                .filter(each -> each.stored().mayHave(ObjectReference.owner(owner.uid())))
                .anyMatch(resource ->
                        resource.stored().listInPages(dependents, CACHED).stream()
                                .map(each -> OwnerGraphNode.of(resource, each))
                                .anyMatch(condition));
    }

    /// Whether the store has an object that an owner has to wait for. Any value that can't be read
    /// holds up one that orphans, whatever a cache or an index knows of that value.
    boolean isBlocked(OwnerGraphNode owner) {
        SelectionPredicate dependents =
                dependentsOf(owner)
                        .with(owner.isOrphaning() ? OnUnreadable.REPORT : OnUnreadable.SKIP);
        Predicate<Resource> blocks =
                resource ->
                        resource
                                .stored()
                                .listInPages(dependents, new ReadVersion.MostRecent())
                                .stream()
                                .anyMatch(each ->
                                        each.readError() != null
                                                || OwnerGraphNode.of(resource, each).blocks(owner));
        var found = new AtomicBoolean();
        ParallelRequests.send(
                dependentResources(owner), each -> found.compareAndSet(false, blocks.test(each)));
        return found.get();
    }

    private static SelectionPredicate dependentsOf(OwnerGraphNode owner) {
        return SelectionPredicate.namespace(owner.name().namespace())
                .with(ObjectReference.owner(owner.uid()));
    }

    /// The cached state of an object; empty if it is gone or can't be read.
    static Optional<OwnerGraphNode> findCached(Resource resource, NamespacedName name) {
        try {
            return resource.stored()
                    .get(name, CACHED)
                    .map(each -> OwnerGraphNode.of(resource, each));
        } catch (ApiException failure) {
            if (ReadErrors.isCauseOf(failure)) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /// The cached state of the owner that a dependent names.
    Optional<OwnerGraphNode> findCached(OwnerGraphNode.Owner owner, OwnerGraphNode dependent) {
        return resourceOf(owner)
                .flatMap(resource ->
                        nameOf(owner, resource, dependent)
                                .flatMap(name -> findCached(resource, name)))
                .filter(found -> found.uid().equals(owner.uid()));
    }

    /// Empty for an owner that no such dependent can have.
    private static Optional<NamespacedName> nameOf(
            OwnerGraphNode.Owner owner, Resource resource, OwnerGraphNode dependent) {
        boolean namespaced = resource.definition().namespaced();
        String namespace = namespaced ? dependent.name().namespace() : "";
        return (namespaced && namespace.isEmpty()) || owner.name().isEmpty()
                ? Optional.empty()
                : Optional.of(new NamespacedName(namespace, owner.name()));
    }

    /// Controllers begin the names of dependents with that of their owner.
    boolean hasUnreadableNamedAfter(OwnerGraphNode owner) {
        NamespacedName name = owner.name();
        String prefix = name.name().substring(0, Math.min(name.name().length(), KEPT_PREFIX));
        SelectionPredicate unreadable =
                SelectionPredicate.namespace(name.namespace())
                        .with(ObjectReference.UNREADABLE)
                        .with(OnUnreadable.REPORT);
        return dependentResources(owner).stream()
                .flatMap(each ->
                        each
                                .stored()
                                .listInPages(unreadable, new ReadVersion.MostRecent())
                                .stream())
                .anyMatch(each -> each.name().name().startsWith(prefix));
    }

    private List<Resource> dependentResources(OwnerGraphNode owner) {
        String namespace = owner.name().namespace();
        Predicate<Resource> isEmpty = namespace.isEmpty() ? _ -> false : emptyIn.apply(namespace);
        return collected(owner).filter(isEmpty.negate()).toList();
    }

    /// One version of each kind that may have dependents of an object.
    private Stream<Resource> collected(OwnerGraphNode owner) {
        String namespace = owner.name().namespace();
        Map<GroupResource, Resource> byName = new HashMap<>();
        for (Resource each : catalog.all()) {
            byName.putIfAbsent(each.definition().resource().groupResource(), each);
        }
        return byName.values().stream()
                .filter(GarbageCollectorClient::isCollected)
                .filter(each -> namespace.isEmpty() || each.definition().namespaced());
    }

    static boolean isCollected(Resource resource) {
        return resource.definition().verbs().contains("watch")
                && resource.definition().isGarbageCollected();
    }

    /// Kubernetes also finds an owner whose kind is written in lower case.
    private Optional<Resource> resourceOf(OwnerGraphNode.Owner owner) {
        for (Resource each : catalog.of(GroupVersion.parse(owner.apiVersion()))) {
            GroupVersionKind kind = each.definition().kind();
            if ((kind.kind().equals(owner.kind())
                            || kind.kind().toLowerCase(Locale.ROOT).equals(owner.kind()))
                    && kind.apiVersion().equals(owner.apiVersion())) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /// Reads the owner that a dependent names from the store.
    ///
    /// @param former where the owner was last seen; it reads the store also when its definition is
    ///   gone
    OwnerState stateOf(
            OwnerGraphNode.Owner owner, OwnerGraphNode dependent, Optional<Resource> former) {
        Optional<Resource> current = resourceOf(owner);
        Resource resource =
                current.or(() -> former.filter(each -> isWithdrawnKindOf(owner, each)))
                        .orElse(null);
        if (resource == null) {
            return OwnerState.UNKNOWN;
        }
        NamespacedName name = nameOf(owner, resource, dependent).orElse(null);
        if (name == null) {
            return OwnerState.UNKNOWN;
        }
        try {
            OwnerGraphNode found = OwnerGraphNode.of(resource, resource.get(name, ""));
            if (found.uid().equals(owner.uid())) {
                return found.isForegroundDeleting() ? OwnerState.WAITING : OwnerState.PRESENT;
            }
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
        }
        // The kind may have been defined again, with another scope or plural. That does not move
        // an owner away from where it was seen.
        current.ifPresent(Resource::confirmDefinition);
        return OwnerState.ABSENT;
    }

    private boolean isWithdrawnKindOf(OwnerGraphNode.Owner owner, Resource resource) {
        return resource.definition().kind().groupKind().equals(owner.groupKind())
                && catalog.versionsOf(resource.definition().resource().groupResource()).isEmpty();
    }

    /// Does nothing if the object has changed since the node was read, because it may have been
    /// orphaned or adopted.
    ///
    /// @return false in that case
    boolean delete(OwnerGraphNode node, PropagationPolicy policy) {
        ApiDeleteOptions options =
                new ApiDeleteOptions(
                        false,
                        node.uid(),
                        Long.toString(node.resourceVersion()),
                        Optional.empty(),
                        Optional.of(policy));
        return ControllerWrites.delete(node.resource(), COLLECTOR, node.name(), options);
    }

    /// Removes the reference to an owner from a dependent.
    void removeOwnerReference(OwnerGraphNode dependent, String ownerUid) {
        change(
                dependent,
                object -> {
                    if (object.path("metadata").path("ownerReferences") instanceof ArrayNode all) {
                        all.removeIf(each -> each.path("uid").asText("").equals(ownerUid));
                        if (all.isEmpty()) {
                            ObjectMeta.of(object).writable().remove("ownerReferences");
                        }
                    }
                });
    }

    /// Lets the owners of a dependent be deleted before it.
    void unblockOwners(OwnerGraphNode dependent) {
        change(
                dependent,
                object -> {
                    for (JsonNode each : object.at("/metadata/ownerReferences")) {
                        if (each instanceof ObjectNode reference
                                && reference.has("blockOwnerDeletion")) {
                            reference.put("blockOwnerDeletion", false);
                        }
                    }
                });
    }

    void removeFinalizer(OwnerGraphNode node, String finalizer) {
        change(
                node,
                object -> {
                    ObjectMeta meta = ObjectMeta.of(object);
                    List<String> finalizers = new ArrayList<>(meta.finalizers());
                    finalizers.remove(finalizer);
                    meta.setFinalizers(finalizers);
                });
    }

    /// Changes the object if it still has the uid of the node.
    private void change(OwnerGraphNode node, Consumer<ObjectNode> edit) {
        ObjectPatch patch =
                ObjectPatch.editing(object -> {
                    requireSame(node, object);
                    edit.accept(object);
                });
        try {
            node.resource().patch(COLLECTOR, node.name(), "", patch, ControllerWrites.OPTIONS);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
        }
    }

    /// Another object may have taken the name.
    private void requireSame(OwnerGraphNode node, ObjectNode current) {
        if (!ObjectMeta.of(current).uid().equals(node.uid())) {
            throw ApiErrors.notFound(
                    node.resource().definition().resource().groupResource(), node.name().name());
        }
    }
}
