package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.RequesterPermissions;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Lets users change owner references only if they may delete the object, because the garbage
/// collector deletes it with its owners; and lets a reference block the deletion of an owner only
/// if they may set finalizers on that owner. This is the plugin
/// `OwnerReferencesPermissionEnforcement` of kube-apiserver.
///
/// @param types finds the type of a kind, if it is served
public record OwnerReferencePermissions(
        RequesterPermissions permissions, Function<GroupVersionKind, Optional<OwnerType>> types)
        implements AdmissionPlugin {
    private static final GroupResource PODS = new GroupResource("", "pods");
    private static final GroupResource EVERYTHING = new GroupResource("*", "*");
    private static final String FINALIZERS = "finalizers";

    /// The type of an owner.
    public record OwnerType(GroupResource resource, boolean namespaced) {}

    @Override
    public void validate(AdmissionRequest request) {
        JsonNode owners = owners(request.object());
        JsonNode before = owners(request.oldObject());
        boolean ofPodStatus =
                request.subresource().equals("status")
                        && request.resource().groupResource().equals(PODS);
        if (request.object() == null
                || ofPodStatus
                || owners.equals(before)
                || (owners.isEmpty() && before.isEmpty())) {
            return;
        }
        if (request.oldObject() != null && !mayDelete(request)) {
            throw request.forbidden(
                    "cannot set an ownerRef on a resource you can't delete: , <nil>");
        }
        Set<String> blocked = new HashSet<>();
        before.valueStream()
                .filter(OwnerReferencePermissions::blocks)
                .forEach(owner -> blocked.add(owner.path("uid").asText("")));
        var added =
                owners.valueStream()
                        .filter(OwnerReferencePermissions::blocks)
                        .filter(owner -> !blocked.contains(owner.path("uid").asText("")))
                        .toList();
        if (!added.isEmpty() && !mayFinalize(request, EVERYTHING, new NamespacedName("", "*"))) {
            added.forEach(owner -> requireFinalizable(request, owner));
        }
    }

    private static JsonNode owners(@Nullable ObjectNode object) {
        return object == null
                ? JsonNodeFactory.instance.missingNode()
                : object.at("/metadata/ownerReferences");
    }

    private static boolean blocks(JsonNode owner) {
        return owner.path("blockOwnerDeletion").asBoolean(false);
    }

    private boolean mayDelete(AdmissionRequest request) {
        return permissions.allow(
                request.requester(),
                "delete",
                request.resource().groupResource(),
                request.subresource(),
                new NamespacedName(request.namespace(), request.name()));
    }

    private boolean mayFinalize(
            AdmissionRequest request, GroupResource resource, NamespacedName name) {
        return permissions.allow(request.requester(), "update", resource, FINALIZERS, name);
    }

    private void requireFinalizable(AdmissionRequest request, JsonNode owner) {
        String version = owner.path("apiVersion").asText("");
        String kind = owner.path("kind").asText("");
        OwnerType type =
                types.apply(GroupVersion.parse(version).kind(kind))
                        .orElseThrow(() ->
                                request.forbidden(
                                        ("cannot set blockOwnerDeletion in this case because cannot"
                                                        + " find RESTMapping for APIVersion %1$s"
                                                        + " Kind %2$s: no matches for kind \"%2$s\""
                                                        + " in version \"%1$s\"")
                                                .formatted(version, kind)));
        String namespace = type.namespaced() ? request.namespace() : "";
        var name = new NamespacedName(namespace, owner.path("name").asText(""));
        if (!mayFinalize(request, type.resource(), name)) {
            throw request.forbidden(
                    "cannot set blockOwnerDeletion if an ownerReference refers to a resource you"
                            + " can't set finalizers on: , <nil>");
        }
    }
}
