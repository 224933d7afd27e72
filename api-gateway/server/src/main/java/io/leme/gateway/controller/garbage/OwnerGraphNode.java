package io.leme.gateway.controller.garbage;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.PropagationPolicy;
import java.util.ArrayList;
import java.util.List;

/// What the collector needs to know of an object.
///
/// @param resource that the object was read from
/// @param name in its resource
/// @param uid never changes
/// @param resourceVersion at which it was read
/// @param owners from its `ownerReferences`
/// @param policy that its finalizers name
record OwnerGraphNode(
        Resource resource,
        NamespacedName name,
        String uid,
        long resourceVersion,
        List<Owner> owners,
        PropagationPolicy policy,
        boolean terminating) {
    static final String ORPHAN = "orphan";
    static final String FOREGROUND = "foregroundDeletion";

    OwnerGraphNode {
        owners = List.copyOf(owners);
    }

    /// A reference to an owner.
    ///
    /// @param blocks whether the owner waits for this dependent when it is deleted in the
    ///   foreground
    record Owner(String uid, String apiVersion, String kind, String name, boolean blocks) {
        GroupKind groupKind() {
            return new GroupKind(
                    apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/'))), kind);
        }
    }

    static OwnerGraphNode of(Resource resource, ApiObject object) {
        ObjectMeta meta = object.meta();
        return new OwnerGraphNode(
                resource,
                object.name(),
                meta.uid(),
                object.resourceVersion(),
                ownersOf(meta),
                policyOf(meta.finalizers()),
                meta.isTerminating());
    }

    static List<Owner> ownersOf(ObjectMeta meta) {
        List<Owner> owners = new ArrayList<>();
        for (JsonNode each : meta.metadata().path("ownerReferences")) {
            owners.add(
                    new Owner(
                            each.path("uid").asText(""),
                            each.path("apiVersion").asText(""),
                            each.path("kind").asText(""),
                            each.path("name").asText(""),
                            each.path("blockOwnerDeletion").asBoolean(false)));
        }
        return owners;
    }

    private static PropagationPolicy policyOf(List<String> finalizers) {
        if (finalizers.contains(ORPHAN)) {
            return PropagationPolicy.ORPHAN;
        }
        return finalizers.contains(FOREGROUND)
                ? PropagationPolicy.FOREGROUND
                : PropagationPolicy.BACKGROUND;
    }

    GroupResource groupResource() {
        return resource.definition().resource().groupResource();
    }

    /// Whether the object is deleted, and has a finalizer of the collector.
    boolean awaitsDependents() {
        return terminating && policy != PropagationPolicy.BACKGROUND;
    }

    boolean isForegroundDeleting() {
        return terminating && policy == PropagationPolicy.FOREGROUND;
    }

    boolean isOrphaning() {
        return terminating && policy == PropagationPolicy.ORPHAN;
    }

    /// Whether an owner that [#awaitsDependents] has to wait for this object.
    boolean blocks(OwnerGraphNode owner) {
        return owners.stream()
                .anyMatch(each ->
                        each.uid().equals(owner.uid()) && (each.blocks() || owner.isOrphaning()));
    }
}
