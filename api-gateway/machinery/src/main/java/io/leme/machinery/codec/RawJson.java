package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.google.protobuf.ByteString;
import io.leme.machinery.codec.syntax.JsonParsers;
import io.leme.machinery.codec.syntax.TreeReader;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.util.Set;

/// Checks the values of a protobuf body by the rules for a JSON body, because they are stored as
/// JSON. All methods throw BadRequest.
final class RawJson {
    /// Leaves room for the fields that lead to a value.
    private static final int MAX_DEPTH = TreeReader.MAX_DEPTH - 20;

    private static final JsonParsers PARSERS = new JsonParsers(MAX_DEPTH);

    private RawJson() {}

    /// The JSON in a field of bytes.
    static JsonNode parse(ByteString bytes) {
        if (bytes.isEmpty()) {
            return NullNode.instance;
        }
        try {
            return PARSERS.read(bytes.toByteArray(), Set.of()).tree();
        } catch (IOException notJson) {
            throw ApiErrors.badRequest("a raw value is not JSON: " + notJson.getMessage());
        }
    }

    static DoubleNode finite(double number) {
        if (!Double.isFinite(number)) {
            throw ApiErrors.badRequest("json: unsupported value: " + number);
        }
        return DoubleNode.valueOf(number);
    }

    /// For a tree that was made of messages, of which each may be two levels of JSON.
    static JsonNode shallow(JsonNode tree) {
        requireDepth(tree, MAX_DEPTH);
        return tree;
    }

    private static void requireDepth(JsonNode value, int levels) {
        if (levels == 0 && value.isContainerNode()) {
            throw ApiErrors.badRequest("exceeded max depth");
        }
        value.forEach(each -> requireDepth(each, levels - 1));
    }
}
