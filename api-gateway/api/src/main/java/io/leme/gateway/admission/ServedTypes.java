package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Optional;

/// The types under which objects are served. Some objects are served in several versions, and
/// events in two groups.
public interface ServedTypes {
    /// A resource and the kind of its objects.
    record ServedType(GroupVersionResource resource, GroupVersionKind kind) {}

    /// Finds the resource with the objects of a kind.
    Optional<ServedType> find(GroupVersionKind kind);

    /// Whether the objects are in namespaces.
    boolean isNamespaced(ServedType type);

    /// All types that serve the objects of a resource, that of the resource itself among them.
    List<ServedType> equivalents(GroupVersionResource resource);

    /// Converts an object.
    ///
    /// @param object in the version of one of the equivalents of `to`; not changed
    /// @return the same object if it has that version already
    /// @throws io.leme.machinery.meta.status.ApiException if the conversion webhook fails
    ObjectNode convert(ObjectNode object, ServedType to);

    /// Merges a configuration into an object as server-side apply does.
    ///
    /// @param object not changed
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest if the configuration has
    ///   unknown fields, or parts of an atomic one
    ObjectNode merge(ObjectNode object, ObjectNode configuration);

    /// Refuses unknown fields in an object of a built-in kind. Those of custom objects are pruned.
    ///
    /// @param object not changed
    /// @param before what it was made from; values that this has already are not refused
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest
    void requireKnownFields(ObjectNode object, ObjectNode before);

    /// Checks the fields of an object that a webhook or a policy has changed, drops unknown ones,
    /// and sets the default values of absent ones.
    ///
    /// @param resource of the request
    /// @param object in the version in which admission gets the objects of that resource; owned by
    ///   this method from now on
    /// @param before what it was made from; values that this has already are not refused
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest if a field has a wrong type
    ObjectNode complete(GroupVersionResource resource, ObjectNode object, ObjectNode before);

    /// Replaces the content of the object of a request with a changed one, in the version that it
    /// had.
    ///
    /// @param object of the request; changed in place
    /// @param shown the object as a webhook or a policy has seen it, in the version of one of the
    ///   equivalents of the resource
    /// @param changed what that has made of it; owned by this method from now on
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest if it has another kind, or a
    ///   field has a wrong type
    default void replace(
            AdmissionRequest request, ObjectNode object, ObjectNode shown, ObjectNode changed) {
        keepType(shown, changed);
        String version = object.path("apiVersion").asText("");
        ObjectNode converted =
                equivalents(request.resource()).stream()
                        .filter(each -> each.kind().apiVersion().equals(version))
                        .findFirst()
                        .map(own -> convert(changed, own))
                        .orElse(changed);
        ObjectNode complete = complete(request.resource(), converted, object);
        object.removeAll();
        object.setAll(complete);
    }

    private static void keepType(ObjectNode shown, ObjectNode changed) {
        for (String field : List.of("apiVersion", "kind")) {
            String before = shown.path(field).asText("");
            String after = changed.path(field).asText("");
            if (!after.isEmpty() && !after.equals(before)) {
                throw ApiErrors.badRequest(
                        "admission may not change the %s of an object from %s to %s"
                                .formatted(field, before, after));
            }
            changed.put(field, before);
        }
    }
}
