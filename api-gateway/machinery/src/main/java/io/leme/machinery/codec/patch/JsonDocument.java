package io.leme.machinery.codec.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.syntax.TreeMeter;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The tree that the operations of a JSON patch modify.
final class JsonDocument {
    /// Limits the work of a patch that moves a large value up and down many times.
    private static final int MAX_PLACED_VALUES = 5_000_000;

    private final TreeMeter meter = new TreeMeter();
    private JsonNode root;
    private long copiedBytes;
    private int placedValues;

    JsonDocument(JsonNode root) {
        this.root = root;
    }

    JsonNode root() {
        return root;
    }

    /// The value at a path. An absent member of an object is null, as in the library that
    /// Kubernetes uses, but an absent object or element of a list is an error.
    ///
    /// @param operation for the error text
    private JsonNode get(JsonPointer path, String operation) {
        if (path.isRoot()) {
            return root;
        }
        return switch (parent(path, operation)) {
            case ObjectNode object ->
                    Objects.requireNonNullElse(object.get(path.last()), NullNode.instance);
            case ArrayNode array -> array.get(index(array, path, operation, array.size() - 1));
            default -> throw missing(path, operation);
        };
    }

    void add(JsonPointer path, JsonNode value, String operation) {
        requireShallow(path, value);
        put(path, value, operation);
    }

    void move(JsonPointer from, JsonPointer path) {
        if (from.isAncestorOf(path)) {
            throw new PatchConflictException(
                    "move operation does not apply: can't move " + from + " into itself");
        }
        JsonNode value = remove(from, "move");
        if (path.parts().size() > from.parts().size()) {
            requireShallow(path, value);
        }
        put(path, value, "move");
    }

    void copy(JsonPointer from, JsonPointer path) {
        JsonNode value = meter.copy(get(from, "copy"));
        add(path, value, "copy");
        copiedBytes += JsonText.compact(value).length;
        if (copiedBytes > JsonPatch.MAX_COPIED_BYTES) {
            throw ApiErrors.tooLarge(
                    "Unable to complete the copy, the accumulated size increase of copy is "
                            + copiedBytes
                            + ", exceeding the limit "
                            + JsonPatch.MAX_COPIED_BYTES);
        }
    }

    private void put(JsonPointer path, JsonNode value, String operation) {
        if (path.isRoot()) {
            throw missing(path, operation);
        }
        switch (parent(path, operation)) {
            case ObjectNode object -> object.set(path.last(), value);
            case ArrayNode array ->
                    array.insert(
                            path.last().equals("-")
                                    ? array.size()
                                    : index(array, path, operation, array.size()),
                            value);
            default -> throw missing(path, operation);
        }
    }

    JsonNode remove(JsonPointer path, String operation) {
        JsonNode removed =
                path.isRoot()
                        ? null
                        : switch (parent(path, operation)) {
                            case ObjectNode object -> object.remove(path.last());
                            case ArrayNode array ->
                                    array.remove(index(array, path, operation, array.size() - 1));
                            default -> null;
                        };
        if (removed == null) {
            throw missing(path, operation);
        }
        return removed;
    }

    /// Sets a field that is absent too, as the library does that Kubernetes uses.
    void replace(JsonPointer path, JsonNode value) {
        requireShallow(path, value);
        if (path.isRoot()) {
            root = value;
        } else if (parent(path, "replace") instanceof ArrayNode array) {
            array.set(index(array, path, "replace", array.size() - 1), value);
        } else {
            put(path, value, "replace");
        }
    }

    /// @throws PatchConflictException when the present value differs
    void test(JsonPointer path, JsonNode value) {
        if (!JsonEquality.same(get(path, "test"), value)) {
            throw PatchConflictException.failedTest(path);
        }
    }

    /// Checks that a value would not be nested too deeply at a path.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest, RequestEntityTooLarge
    private void requireShallow(JsonPointer path, JsonNode value) {
        if (path.parts().size() + depth(value) > JsonPatch.MAX_DEPTH) {
            throw ApiErrors.badRequest("error decoding patch: exceeded max depth");
        }
        if (placedValues > MAX_PLACED_VALUES) {
            throw ApiErrors.tooLarge(
                    "a JSON patch may add and move at most " + MAX_PLACED_VALUES + " values");
        }
    }

    private int depth(JsonNode value) {
        placedValues++;
        int deepest = 0;
        for (JsonNode each : value) {
            deepest = Math.max(deepest, depth(each));
        }
        return value.isContainerNode() ? deepest + 1 : 0;
    }

    private JsonNode parent(JsonPointer path, String operation) {
        JsonNode node = root;
        for (String part : path.parents()) {
            JsonNode next = child(node, part);
            if (next == null) {
                throw new PatchConflictException(
                        operation + " operation does not apply: doc is missing path: " + path);
            }
            node = next;
        }
        return node;
    }

    private static @Nullable JsonNode child(JsonNode node, String part) {
        if (node instanceof ArrayNode array) {
            int index = position(part, array.size());
            return index < 0 ? null : array.get(index);
        }
        return node.get(part);
    }

    /// The position that an index names. Negative ones count from the end, as in the library that
    /// Kubernetes uses.
    ///
    /// @return negative if the text is no index
    private static int position(String part, int size) {
        if (!part.matches("[+-]?0*[0-9]{1,9}")) {
            return -1;
        }
        int index = Integer.parseInt(part);
        return index < 0 ? size + index : index;
    }

    private static int index(ArrayNode array, JsonPointer path, String operation, int max) {
        String part = path.last();
        int index = position(part, max + 1);
        if (index < 0 || index > max || index > array.size()) {
            throw new PatchConflictException(
                    """
                    %s operation does not apply: Unable to access invalid index: %s: invalid index \
                    referenced\
                    """
                            .formatted(operation, path));
        }
        return index;
    }

    private static PatchConflictException missing(JsonPointer path, String operation) {
        return new PatchConflictException(
                "%s operation does not apply: doc is missing key: %s: missing value"
                        .formatted(operation, path));
    }
}
