package io.leme.machinery.codec.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.SchemaCatalog;
import io.leme.machinery.codec.syntax.JsonParsers;
import io.leme.machinery.codec.syntax.JsonSyntax;
import io.leme.machinery.codec.syntax.WholeNumbers;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.RouteErrors;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Parses patches from request bodies.
public record PatchReader(SchemaCatalog schemas) {
    private static final JsonParsers PARSERS = new JsonParsers(JsonPatch.MAX_DEPTH);

    /// Begins the errors of all patches but strategic ones.
    static final String UNREADABLE = "error decoding patch: ";

    private static final String MALFORMED = "invalid JSON patch";

    /// @param kind of the patched object, whose schema controls strategic merges
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest, RequestEntityTooLarge, or
    ///   UnsupportedMediaType for a strategic merge patch to a kind without schema
    public ObjectPatch read(PatchType type, byte[] body, GroupVersionKind kind) {
        return switch (type) {
            case JSON_PATCH -> JsonPatch.of(parse(body));
            case MERGE_PATCH -> mergePatch(parse(body));
            case STRATEGIC_MERGE_PATCH -> strategicMergePatch(object(parse(body), ""), kind);
            case APPLY ->
                    throw new IllegalArgumentException("server-side apply is not read as a patch");
        };
    }

    /// Parses a JSON patch, which needs no schema.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest, RequestEntityTooLarge
    public static ObjectPatch readJsonPatch(byte[] body) {
        try {
            return JsonPatch.of(document(body));
        } catch (IOException broken) {
            throw ApiErrors.badRequest(UNREADABLE + JsonSyntax.problem(body, broken));
        }
    }

    /// Whether [#read] has failed because the body is no JSON at all.
    public static boolean isMalformed(ApiException failure) {
        return failure.status().message().equals(MALFORMED);
    }

    /// Parses the body of a JSON patch, a merge patch or a strategic merge patch.
    public static JsonNode document(byte[] body) throws IOException {
        return PARSERS.read(body, Set.of()).tree();
    }

    /// The type of a patch.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException UnsupportedMediaType
    public PatchType type(String contentType, GroupVersionKind kind) {
        return PatchType.ofContentType(contentType)
                .orElseThrow(() ->
                        schemas.find(kind).isPresent()
                                ? RouteErrors.unsupportedMediaType()
                                : ApiErrors.unsupportedMediaType(PatchType.CUSTOM_MEDIA_TYPES));
    }

    private ObjectSchema schema(GroupVersionKind kind) {
        return schemas.find(kind)
                .orElseThrow(() -> ApiErrors.unsupportedMediaType(PatchType.CUSTOM_MEDIA_TYPES));
    }

    private static JsonNode parse(byte[] body) {
        try {
            return document(body);
        } catch (IOException broken) {
            throw ApiErrors.badRequest(
                    JsonSyntax.firstError(body).isPresent()
                            ? MALFORMED
                            : UNREADABLE + JsonSyntax.problem(body, broken));
        }
    }

    private StrategicMergePatch strategicMergePatch(ObjectNode tree, GroupVersionKind kind) {
        WholeNumbers.convert(tree);
        return new StrategicMergePatch(tree, schema(kind));
    }

    private static MergePatch mergePatch(JsonNode tree) {
        if (tree.isNull()) {
            throw ApiErrors.badRequest("Invalid JSON Patch");
        }
        return new MergePatch(object(tree, UNREADABLE));
    }

    private static ObjectNode object(JsonNode tree, String prefix) {
        return switch (tree) {
            case ObjectNode object -> object;
            case NullNode _ -> JsonNodeFactory.instance.objectNode();
            case JsonNode other ->
                    throw ApiErrors.badRequest(
                            prefix + JsonSyntax.wrongType(other, "map[string]interface {}"));
        };
    }

    /// A JSON merge patch (RFC 7386): objects are merged, null removes, everything else replaces.
    ///
    /// @param patch not to be changed
    record MergePatch(ObjectNode patch) implements ObjectPatch {
        @Override
        public Optional<JsonNode> document() {
            return Optional.of(patch);
        }

        @Override
        public ObjectNode apply(ObjectNode current) {
            ObjectNode result = current.deepCopy();
            merge(result, patch);
            return result;
        }

        private static void merge(ObjectNode target, ObjectNode patch) {
            for (Map.Entry<String, JsonNode> entry : patch.properties()) {
                String name = entry.getKey();
                JsonNode value = entry.getValue();
                if (value.isNull()) {
                    target.remove(name);
                } else if (value instanceof ObjectNode inner) {
                    ObjectNode deeper =
                            target.get(name) instanceof ObjectNode present
                                    ? present
                                    : JsonNodeFactory.instance.objectNode();
                    merge(deeper, inner);
                    target.set(name, deeper);
                } else {
                    target.set(name, value.deepCopy());
                }
            }
        }
    }
}
