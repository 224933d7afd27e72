package io.leme.gateway.controller.garbage;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.util.ArrayList;
import java.util.List;

/// An object in the owner graph.
///
/// @param resource that the object was read from
/// @param name in its resource
/// @param uid never changes
/// @param resourceVersion at which it was read
/// @param owners from its `ownerReferences`
/// @param collectorFinalizers the collector's finalizers of an object that is being deleted; empty
///   when it is not being deleted or has none of them
record OwnerGraphNode(
        Resource resource,
        NamespacedName name,
        String uid,
        long resourceVersion,
        List<Owner> owners,
        List<String> collectorFinalizers) {
    static final String ORPHAN = "orphan";
    static final String FOREGROUND = "foregroundDeletion";

    OwnerGraphNode {
        owners = List.copyOf(owners);
        collectorFinalizers = List.copyOf(collectorFinalizers);
    }

    /// A reference to an owner.
    ///
    /// @param blocks whether the owner waits for this dependent when it is deleted in the
    ///   foreground
    record Owner(String uid, String apiVersion, String kind, String name, boolean blocks) {}

    static OwnerGraphNode of(Resource resource, ApiObject object) {
        return of(resource, object, object.meta());
    }

    static OwnerGraphNode of(Resource resource, ApiObject object, ObjectMeta meta) {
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
        List<String> collectorFinalizers = new ArrayList<>();
        if (meta.isTerminating()) {
            collectorFinalizers.addAll(meta.finalizers());
            collectorFinalizers.retainAll(List.of(ORPHAN, FOREGROUND));
        }
        return new OwnerGraphNode(
                resource,
                object.name(),
                meta.uid(),
                object.resourceVersion(),
                owners,
                collectorFinalizers);
    }

    /// The same node with an equal list of owners.
    OwnerGraphNode sharing(List<Owner> equal) {
        return new OwnerGraphNode(resource, name, uid, resourceVersion, equal, collectorFinalizers);
    }

    /// Whether this is the owner that a dependent refers to. Owners in another namespace don't
    /// count.
    boolean matches(Owner owner, OwnerGraphNode dependent) {
        boolean cluster = name.namespace().isEmpty();
        return resource.definition().kind().kind().equals(owner.kind())
                && name.name().equals(owner.name())
                && (cluster || name.namespace().equals(dependent.name().namespace()));
    }

    boolean isForegroundDeleting() {
        return collectorFinalizers.contains(FOREGROUND);
    }

    boolean blocks(String ownerUid) {
        return owners.stream().anyMatch(each -> each.uid().equals(ownerUid) && each.blocks());
    }
}
