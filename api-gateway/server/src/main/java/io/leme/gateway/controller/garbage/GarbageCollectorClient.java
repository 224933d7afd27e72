package io.leme.gateway.controller.garbage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.controller.ControllerWrites;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.UnservedKinds;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads and changes objects for the collector. Each operation is idempotent.
final class GarbageCollectorClient {
    private static final RequestContext COLLECTOR =
            RequestContext.ofController("generic-garbage-collector");

    private volatile Map<String, Resource> byKind = Map.of();
    private volatile Map<GroupResource, Resource> byName = Map.of();
    private volatile UnservedKinds unserved = new UnservedKinds(new ResourceCatalog(List.of()));

    /// @param catalog the current catalog
    void setCatalog(ResourceCatalog catalog) {
        Map<String, Resource> kinds = new HashMap<>();
        Map<GroupResource, Resource> names = new HashMap<>();
        for (Resource resource : catalog.all()) {
            GroupVersionKind kind = resource.definition().kind();
            kinds.putIfAbsent(kind.apiVersion() + "/" + kind.kind(), resource);
            names.putIfAbsent(resource.definition().resource().groupResource(), resource);
        }
        byKind = kinds;
        byName = names;
        unserved = new UnservedKinds(catalog);
    }

    boolean knowsAllKinds() {
        try {
            unserved.requireNone();
            return true;
        } catch (ApiException notAll) {
            return false;
        }
    }

    /// Reads the dependents of an owner from all resources that may have some.
    List<OwnerGraphNode> listDependents(OwnerGraphNode owner) {
        String namespace = owner.name().namespace();
        List<OwnerGraphNode> dependents = new ArrayList<>();
        for (Resource resource : byName.values()) {
            if (resource.definition().verbs().contains("watch")
                    && (namespace.isEmpty() || resource.definition().namespaced())) {
                resource.list(namespace, ListOptions.ALL).items().stream()
                        .map(each -> OwnerGraphNode.of(resource, each))
                        .filter(each ->
                                each.owners().stream()
                                        .anyMatch(one -> one.uid().equals(owner.uid())))
                        .forEach(dependents::add);
            }
        }
        return dependents;
    }

    /// The current resource of a node: the stored version of a custom kind may have changed since
    /// the collector began to follow it.
    private Resource currentResource(OwnerGraphNode node) {
        Resource followed = node.resource();
        return byName.getOrDefault(followed.definition().resource().groupResource(), followed);
    }

    /// Whether the owner named by a dependent exists in the store. An owner counts as existing if
    /// its kind is not served, because then nothing is known about it, or if it is namespaced and
    /// its dependent is not.
    boolean exists(OwnerGraphNode.Owner owner, OwnerGraphNode dependent) {
        Resource resource = byKind.get(owner.apiVersion() + "/" + owner.kind());
        if (resource == null) {
            return true;
        }
        boolean namespaced = resource.definition().namespaced();
        if (namespaced && dependent.name().namespace().isEmpty()) {
            return true;
        }
        String namespace = namespaced ? dependent.name().namespace() : "";
        try {
            ApiObject found = resource.get(new NamespacedName(namespace, owner.name()), "");
            return found.meta().uid().equals(owner.uid());
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return false;
        }
    }

    /// Does nothing if the object has changed since the node was read, because it may have been
    /// orphaned or adopted. The event of that change brings it back to the collector.
    void delete(OwnerGraphNode node, PropagationPolicy policy) {
        ApiDeleteOptions options =
                new ApiDeleteOptions(
                        false,
                        node.uid(),
                        Long.toString(node.resourceVersion()),
                        Optional.empty(),
                        Optional.of(policy));
        ControllerWrites.delete(currentResource(node), COLLECTOR, node.name(), options);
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
                ControllerWrites.editing(object -> {
                    requireSame(node, object);
                    edit.accept(object);
                });
        try {
            currentResource(node)
                    .patch(COLLECTOR, node.name(), "", patch, ControllerWrites.OPTIONS);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND, StatusReason.CONFLICT);
        }
    }

    /// Another object may have taken the name.
    private void requireSame(OwnerGraphNode node, ObjectNode current) {
        if (!ObjectMeta.of(current).uid().equals(node.uid())) {
            throw ApiErrors.notFound(
                    currentResource(node).definition().resource().groupResource(),
                    node.name().name());
        }
    }
}
