package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.GroupVersionResource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/// A request to the ordinary API that undoes a change. It fails with a conflict if the object is no
/// longer the one for which it was planned.
///
/// @param path escaped, without a query
/// @param body may have the values of a Secret
public record UndoRequest(String method, String path, String contentType, ObjectNode body) {
    private static final String JSON = "application/json";

    static UndoRequest create(GroupVersionResource resource, ObjectNode manifest) {
        return new UndoRequest("POST", collection(resource, manifest), JSON, manifest);
    }

    static UndoRequest delete(GroupVersionResource resource, ObjectNode present) {
        ObjectNode options = JsonNodeFactory.instance.objectNode();
        options.put("apiVersion", "v1")
                .put("kind", "DeleteOptions")
                .put("propagationPolicy", "Background");
        guard(options.putObject("preconditions"), present);
        return new UndoRequest("DELETE", path(resource, present), JSON, options);
    }

    /// A merge patch replaces whole lists, which is exact because the version is a precondition. It
    /// can't set a field to null, so the whole object is sent then.
    static UndoRequest patch(
            GroupVersionResource resource, ObjectNode present, ObjectNode desired) {
        if (setsNull(present, desired)) {
            return new UndoRequest("PUT", path(resource, present), JSON, desired);
        }
        ObjectNode patch = mergePatch(present, desired);
        guard(patch.withObjectProperty("metadata"), present);
        return new UndoRequest(
                "PATCH", path(resource, present), "application/merge-patch+json", patch);
    }

    ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        return json.put("method", method)
                .put("path", path)
                .put("contentType", contentType)
                .set("body", body);
    }

    private static void guard(ObjectNode preconditions, ObjectNode present) {
        JsonNode metadata = present.path("metadata");
        preconditions.put("uid", metadata.path("uid").asText());
        preconditions.put("resourceVersion", metadata.path("resourceVersion").asText());
    }

    private static boolean setsNull(JsonNode present, JsonNode desired) {
        return desired.isNull()
                ? !present.isNull()
                : desired.propertyStream()
                        .anyMatch(each -> setsNull(present.path(each.getKey()), each.getValue()));
    }

    private static ObjectNode mergePatch(JsonNode present, JsonNode desired) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        present.forEachEntry((name, value) -> {
            if (!desired.has(name)) {
                patch.putNull(name);
            }
        });
        desired.forEachEntry((name, value) -> {
            JsonNode old = present.path(name);
            if (!JsonEquality.same(old, value)) {
                patch.set(
                        name,
                        old.isObject() && value.isObject()
                                ? mergePatch(old, value)
                                : value.deepCopy());
            }
        });
        return patch;
    }

    private static String path(GroupVersionResource resource, ObjectNode object) {
        return collection(resource, object) + "/" + escaped(object.path("metadata").path("name"));
    }

    private static String collection(GroupVersionResource resource, ObjectNode object) {
        String namespace = escaped(object.path("metadata").path("namespace"));
        return (resource.group().isEmpty() ? "/api/" : "/apis/")
                + resource.groupVersion()
                + (namespace.isEmpty() ? "" : "/namespaces/" + namespace)
                + "/"
                + resource.resource();
    }

    private static String escaped(JsonNode segment) {
        return URLEncoder.encode(segment.asText(""), StandardCharsets.UTF_8).replace("+", "%20");
    }
}
