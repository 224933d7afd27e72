package io.leme.gateway.storage.format;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;

/// Reads the envelope of a JSON value. The kind of a stored object is that of its key: earlier
/// releases stored a workload as a `Scale` when its scale was written by server-side apply.
final class StoredKind {
    private StoredKind() {}

    /// @throws IOException if the value is no object with metadata. The message has nothing of the
    ///   value, which may be a secret.
    static ObjectNode parse(byte[] value) throws IOException {
        try (JsonParser in = JsonText.parser(value)) {
            JsonNode parsed = JsonText.parseNext(in);
            if (in.nextToken() != null) {
                throw new IOException("the value has trailing data");
            }
            if (!(parsed instanceof ObjectNode object)) {
                throw new IOException("not a JSON object");
            }
            if (!object.path("metadata").isObject()) {
                throw new IOException("the value has no metadata");
            }
            return object;
        } catch (JacksonException notJson) {
            JsonLocation place = notJson.getLocation();
            throw new IOException(
                    "the value is neither protobuf nor JSON"
                            + (place == null ? "" : ", at byte " + place.getByteOffset()),
                    notJson);
        }
    }

    /// Whether the object says that it is of another kind.
    static boolean isOther(ObjectNode object, GroupVersionKind kind) {
        String own = object.path("kind").asText("");
        return !own.isEmpty() && !own.equals(kind.kind());
    }

    static boolean isScale(ObjectNode object) {
        return object.path("kind").asText("").equals("Scale");
    }

    /// @param object taken over
    /// @param kind of the objects at such keys, in the version that is stored now
    /// @return an object of the kind, which begins with `kind`, `apiVersion` and `metadata`
    static ObjectNode corrected(ObjectNode object, GroupVersionKind kind) {
        boolean labeled = !isOther(object, kind) && object.path("apiVersion").isTextual();
        ObjectNode corrected = JsonNodeFactory.instance.objectNode();
        corrected.put("kind", kind.kind());
        corrected.put(
                "apiVersion",
                labeled ? object.path("apiVersion").asText() : apiVersion(object, kind));
        corrected.set("metadata", object.get("metadata"));
        object.forEachEntry(corrected::putIfAbsent);
        return corrected;
    }

    /// The version that the value says, if it is one of the group; otherwise that in which its
    /// fields have owners, which is the one that was stored when they were written.
    private static String apiVersion(ObjectNode object, GroupVersionKind kind) {
        String own = object.path("apiVersion").asText("");
        if (isOfGroup(own, kind)) {
            return own;
        }
        for (JsonNode entry : object.at("/metadata/managedFields")) {
            String version = entry.path("apiVersion").asText("");
            if (entry.path("subresource").asText("").equals("scale") && isOfGroup(version, kind)) {
                return version;
            }
        }
        return kind.apiVersion();
    }

    private static boolean isOfGroup(String apiVersion, GroupVersionKind kind) {
        return !apiVersion.isEmpty() && GroupVersion.parse(apiVersion).group().equals(kind.group());
    }
}
