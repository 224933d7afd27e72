package io.leme.machinery.codec.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.syntax.JsonSyntax;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.function.Consumer;

/// A JSON patch (RFC 6902): operations that are applied in order, all or none.
///
/// @param operations at most [#MAX_OPERATIONS]
record JsonPatch(List<Consumer<JsonDocument>> operations) implements ObjectPatch {
    static final int MAX_OPERATIONS = 10_000;

    /// Limit of the bytes that all `copy` operations add together.
    static final int MAX_COPIED_BYTES = 3 * 1024 * 1024;

    /// Maximum nesting of the result. A copy can include earlier copies, so the depth can double
    /// faster than the size.
    static final int MAX_DEPTH = 900;

    JsonPatch {
        operations = List.copyOf(operations);
    }

    /// @throws io.leme.machinery.meta.status.ApiException BadRequest, Invalid,
    ///   RequestEntityTooLarge
    static JsonPatch of(JsonNode tree) {
        // Go writes a list without operations as null.
        if (tree.isNull()) {
            return new JsonPatch(List.of());
        }
        if (!(tree instanceof ArrayNode list)) {
            throw ApiErrors.badRequest(
                    PatchReader.UNREADABLE + JsonSyntax.wrongType(tree, "[]handlers.jsonPatchOp"));
        }
        if (list.size() > MAX_OPERATIONS) {
            throw ApiErrors.tooLarge(
                    "The allowed maximum operations in a JSON patch is %s, got %s"
                            .formatted(MAX_OPERATIONS, list.size()));
        }
        return new JsonPatch(list.valueStream().map(JsonPatch::operation).toList());
    }

    @Override
    public ObjectNode apply(ObjectNode current) {
        JsonDocument document = new JsonDocument(current.deepCopy());
        for (Consumer<JsonDocument> operation : operations) {
            operation.accept(document);
        }
        if (document.root() instanceof ObjectNode object) {
            return object;
        }

        throw new PatchConflictException("the patch does not leave an object");
    }

    private static Consumer<JsonDocument> operation(JsonNode json) {
        if (!json.isObject() && !json.isNull()) {
            throw ApiErrors.badRequest(
                    PatchReader.UNREADABLE + JsonSyntax.wrongType(json, "handlers.jsonPatchOp"));
        }
        String name = json.path("op").asText("unknown");
        JsonPointer path = path(json, "path");
        JsonPointer from = name.equals("move") || name.equals("copy") ? path(json, "from") : path;
        // Go clients omit a value that is null.
        JsonNode value = json.has("value") ? json.get("value") : NullNode.instance;
        return switch (name) {
            case "add" -> document -> document.add(path, value.deepCopy(), "add");
            case "remove" -> document -> document.remove(path, "remove");
            case "replace" -> document -> document.replace(path, value.deepCopy());
            case "move" -> document -> document.move(from, path);
            case "copy" -> document -> document.copy(from, path);
            case "test" -> document -> document.test(path, value);
            default -> throw ApiErrors.notApplicable();
        };
    }

    private static JsonPointer path(JsonNode json, String field) {
        JsonNode path = json.path(field);
        if (!path.isTextual()) {
            throw ApiErrors.notApplicable();
        }
        return JsonPointer.parse(path.asText());
    }
}
