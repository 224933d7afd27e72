package io.leme.machinery.apiclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// Copies a JSON tree into a form that takes about half the memory, and refuses changes.
final class CompactTree {
    /// Larger objects keep a hash table, because a search in an array would be slow.
    private static final int MAX_COMPACT_FIELDS = 24;

    /// The sizes of the parts of a compact tree on the heap.
    private static final int CONTAINER_BYTES = 64;

    private static final int COMPACT_ENTRY_BYTES = 8;
    private static final int HASHED_ENTRY_BYTES = 96;
    private static final int TEXT_BYTES = 56;

    private CompactTree() {}

    static JsonNode of(JsonNode node) {
        if (node.isArray()) {
            return new ArrayNode(
                    JsonNodeFactory.instance, node.valueStream().map(CompactTree::of).toList());
        }
        return node.isObject() ? new ObjectNode(JsonNodeFactory.instance, fields(node)) : node;
    }

    private static Map<String, JsonNode> fields(JsonNode object) {
        var fields = new CompactFields(object, CompactTree::of);
        return object.size() <= MAX_COMPACT_FIELDS
                ? fields
                : Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /// An estimate of the memory that the compact form of a tree takes.
    static long heapBytes(JsonNode node) {
        if (!node.isContainerNode()) {
            return node.isTextual() ? TEXT_BYTES + (long) node.textValue().length() : 0;
        }
        boolean hashed = node.isObject() && node.size() > MAX_COMPACT_FIELDS;
        long bytes =
                CONTAINER_BYTES
                        + (long) node.size() * (hashed ? HASHED_ENTRY_BYTES : COMPACT_ENTRY_BYTES);
        for (JsonNode child : node) {
            bytes += heapBytes(child);
        }
        return bytes;
    }
}
