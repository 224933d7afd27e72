package io.leme.gateway.controller.garbage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.controller.ControllerWrites;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.UnservedKinds;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.option.ResourceVersionMatch;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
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

/// Reads and changes objects for the collector. Each operation is idempotent.
final class GarbageCollectorClient {
    private static final RequestContext COLLECTOR =
            RequestContext.ofController("generic-garbage-collector");

    /// So much of an owner's name is left at least in the names that are generated from it.
    private static final int KEPT_PREFIX = 40;

    static final ListOptions LIST_AND_WATCH =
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

    /// Reads the most recent state of an owner's possible dependents, for one that blocks it.
    ///
    /// @param known the revisions before which objects need not be decoded
    boolean isBlocked(OwnerGraphNode owner, Map<GroupResource, Long> known) {
        var blocked = new AtomicBoolean();
        ParallelRequests.send(
                dependentResources(owner),
                resource -> {
                    GroupResource name = resource.definition().resource().groupResource();
                    if (mayBlock(resource, owner, known.getOrDefault(name, 0L))) {
                        blocked.set(true);
                    }
                });
        return blocked.get();
    }

    /// Reads the initial events of a watch, because a list may need a conversion webhook.
    private static boolean mayBlock(Resource resource, OwnerGraphNode owner, long known) {
        try (ObjectWatch watch = resource.watchStored(owner.name().namespace(), LIST_AND_WATCH)) {
            WatchSignal signal = watch.next();
            while (signal instanceof WatchSignal.Changed(_, var object, _)
                    && (object.resourceVersion() < known
                            || !OwnerGraphNode.of(resource, object).blocks(owner))) {
                signal = watch.next();
            }
            return !(signal instanceof WatchSignal.Bookmark(long _, boolean complete) && complete);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /// Controllers begin the names of dependents with that of their owner.
    boolean hasUnreadableNamedAfter(OwnerGraphNode owner) {
        NamespacedName name = owner.name();
        String prefix = name.name().substring(0, Math.min(name.name().length(), KEPT_PREFIX));
        return dependentResources(owner).stream()
                .map(each -> each.listWithPlaceholders(name.namespace(), ListOptions.ALL))
                .flatMap(each -> each.items().stream())
                .anyMatch(
                        each -> each.readError() != null && each.name().name().startsWith(prefix));
    }

    private List<Resource> dependentResources(OwnerGraphNode owner) {
        String namespace = owner.name().namespace();
        Predicate<Resource> isEmpty = namespace.isEmpty() ? _ -> false : emptyIn.apply(namespace);
        Map<GroupResource, Resource> byName = new HashMap<>();
        for (Resource each : catalog.all()) {
            byName.putIfAbsent(each.definition().resource().groupResource(), each);
        }
        return byName.values().stream()
                .filter(GarbageCollectorClient::isCollected)
                .filter(each -> namespace.isEmpty() || each.definition().namespaced())
                .filter(isEmpty.negate())
                .toList();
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
        boolean namespaced = resource.definition().namespaced();
        if (namespaced && dependent.name().namespace().isEmpty()) {
            return OwnerState.UNKNOWN;
        }
        var name = new NamespacedName(namespaced ? dependent.name().namespace() : "", owner.name());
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
