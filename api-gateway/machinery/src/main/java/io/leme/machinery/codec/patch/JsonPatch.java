package io.leme.machinery.codec.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.syntax.JsonSyntax;
import io.leme.machinery.codec.syntax.TreeMeter;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.ArrayList;
import java.util.List;

/// A JSON patch (RFC 6902): operations that are applied in order, all or none.
///
/// @param operations at most [#MAX_OPERATIONS]
record JsonPatch(List<Operation> operations) implements ObjectPatch {
    static final int MAX_OPERATIONS = 10_000;

    /// Limit of the bytes that all `copy` operations add together.
    static final int MAX_COPIED_BYTES = 3 * 1024 * 1024;

    /// Maximum nesting of the result. A copy can include earlier copies, so the depth can double
    /// faster than the size.
    static final int MAX_DEPTH = 900;

    JsonPatch {
        operations = List.copyOf(operations);
    }

    /// One operation.
    sealed interface Operation {
        record Add(JsonPointer path, JsonNode value) implements Operation {}

        record Remove(JsonPointer path) implements Operation {}

        record Replace(JsonPointer path, JsonNode value) implements Operation {}

        record Move(JsonPointer from, JsonPointer path) implements Operation {}

        record Copy(JsonPointer from, JsonPointer path) implements Operation {}

        record Test(JsonPointer path, JsonNode value) implements Operation {}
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

        List<Operation> operations = new ArrayList<>();
        list.forEach(each -> operations.add(operation(each)));
        return new JsonPatch(operations);
    }

    @Override
    public ObjectNode apply(ObjectNode current) {
        JsonDocument document = new JsonDocument(current.deepCopy());
        var meter = new TreeMeter();
        long copied = 0;
        for (Operation operation : operations) {
            copied += run(operation, document, meter);
            if (copied > MAX_COPIED_BYTES) {
                throw ApiErrors.tooLarge(
                        """
                        Unable to complete the copy, the accumulated size increase of copy is %s, \
                        exceeding the limit %s\
                        """
                                .formatted(copied, MAX_COPIED_BYTES));
            }
        }
        if (document.root() instanceof ObjectNode object) {
            return object;
        }

        throw new PatchConflictException("the patch does not leave an object");
    }

    /// @return the bytes that a copy added, else 0
    private static long run(Operation operation, JsonDocument document, TreeMeter meter) {
        switch (operation) {
            case Operation.Add(JsonPointer path, JsonNode value) ->
                    add(document, path, value.deepCopy(), "add");
            case Operation.Remove(JsonPointer path) -> document.remove(path, "remove");
            case Operation.Replace(JsonPointer path, JsonNode value) -> {
                document.requireShallow(path, value);
                document.replace(path, value.deepCopy());
            }
            case Operation.Move(JsonPointer from, JsonPointer path) -> {
                if (from.isAncestorOf(path)) {
                    throw new PatchConflictException(
                            "move operation does not apply: can't move " + from + " into itself");
                }
                JsonNode value = document.remove(from, "move");
                if (path.parts().size() > from.parts().size()) {
                    document.requireShallow(path, value);
                }
                document.add(path, value, "move");
            }
            case Operation.Copy(JsonPointer from, JsonPointer path) -> {
                JsonNode value = meter.copy(document.get(from, "copy"));
                add(document, path, value, "copy");
                return JsonText.compact(value).length;
            }
            case Operation.Test(JsonPointer path, JsonNode value) -> document.test(path, value);
        }
        return 0;
    }

    private static void add(
            JsonDocument document, JsonPointer path, JsonNode value, String operation) {
        document.requireShallow(path, value);
        document.add(path, value, operation);
    }

    private static Operation operation(JsonNode json) {
        if (!json.isObject() && !json.isNull()) {
            throw ApiErrors.badRequest(
                    PatchReader.UNREADABLE + JsonSyntax.wrongType(json, "handlers.jsonPatchOp"));
        }
        String name = json.path("op").asText("unknown");
        return switch (name) {
            case "add" -> new Operation.Add(path(json, "path"), value(json));
            case "remove" -> new Operation.Remove(path(json, "path"));
            case "replace" -> new Operation.Replace(path(json, "path"), value(json));
            case "move" -> new Operation.Move(path(json, "from"), path(json, "path"));
            case "copy" -> new Operation.Copy(path(json, "from"), path(json, "path"));
            case "test" -> new Operation.Test(path(json, "path"), value(json));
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

    /// Go clients omit a value that is null.
    private static JsonNode value(JsonNode json) {
        return json.has("value") ? json.get("value") : NullNode.instance;
    }
}
