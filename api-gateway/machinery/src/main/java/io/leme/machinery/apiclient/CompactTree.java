package io.leme.machinery.apiclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Copies a JSON tree into a form that takes about half the memory, and refuses changes.
public final class CompactTree {
    /// Larger objects keep a hash table, because a search in an array would be slow.
    private static final int MAX_COMPACT_FIELDS = 24;

    /// The sizes of the parts of a compact tree on the heap.
    private static final int CONTAINER_BYTES = 64;

    private static final int COMPACT_ENTRY_BYTES = 8;
    private static final int HASHED_ENTRY_BYTES = 96;
    private static final int TEXT_BYTES = 56;

    private CompactTree() {}

    /// Makes compact copies in which equal parts are one instance. That suits schemas, which repeat
    /// much. It remembers all parts, and is for one thread.
    public static final class Interner {
        /// A string is keyed by its value. An array or object is keyed by the identities of its
        /// interned members, so that hashing never traverses a subtree.
        private final Map<Object, Interned> parts = new HashMap<>();

        /// A part that is compared by its identity.
        private static final class Interned {
            final JsonNode node;

            Interned(JsonNode node) {
                this.node = node;
            }
        }

        public JsonNode copy(JsonNode tree) {
            return intern(tree).node;
        }

        private Interned intern(JsonNode node) {
            if (node.isTextual()) {
                return text(node.textValue());
            }
            if (!node.isContainerNode()) {
                return parts.computeIfAbsent(
                        List.of(node.getClass(), text(node.asText())), _ -> new Interned(node));
            }
            List<Interned> members = new ArrayList<>();
            for (JsonNode each : node) {
                members.add(intern(each));
            }
            node.fieldNames().forEachRemaining(name -> members.add(text(name)));
            return parts.computeIfAbsent(
                    List.of(node.isArray(), members), _ -> new Interned(container(node, members)));
        }

        private Interned text(String value) {
            return parts.computeIfAbsent(value, _ -> new Interned(TextNode.valueOf(value)));
        }

        /// @param members the values, and then the names of an object
        private static JsonNode container(JsonNode like, List<Interned> members) {
            if (like.isArray()) {
                return new ArrayNode(
                        JsonNodeFactory.instance, members.stream().map(each -> each.node).toList());
            }
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            for (int i = 0; i < like.size(); i++) {
                object.set(members.get(like.size() + i).node.textValue(), members.get(i).node);
            }
            return new ObjectNode(JsonNodeFactory.instance, fields(object, each -> each));
        }
    }

    static JsonNode of(JsonNode node) {
        if (node.isArray()) {
            return new ArrayNode(
                    JsonNodeFactory.instance, node.valueStream().map(CompactTree::of).toList());
        }
        return node.isObject()
                ? new ObjectNode(JsonNodeFactory.instance, fields(node, CompactTree::of))
                : node;
    }

    private static Map<String, JsonNode> fields(
            JsonNode object, UnaryOperator<JsonNode> converter) {
        var fields = new CompactFields(object, converter);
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

    /// The fields of a small JSON object in one array, in their order. They can't be changed.
    static final class CompactFields extends AbstractMap<String, JsonNode> {
        /// Names and values in turns.
        private final Object[] slots;

        /// @param converter gives the value to keep for each value of the object
        CompactFields(JsonNode object, UnaryOperator<JsonNode> converter) {
            slots = new Object[2 * object.size()];
            int next = 0;
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                slots[next++] = field.getKey();
                slots[next++] = converter.apply(field.getValue());
            }
        }

        @Override
        public int size() {
            return slots.length / 2;
        }

        @Override
        public @Nullable JsonNode get(@Nullable Object name) {
            for (int i = 0; i < slots.length; i += 2) {
                if (slots[i].equals(name)) {
                    return (JsonNode) slots[i + 1];
                }
            }
            return null;
        }

        @Override
        public boolean containsKey(@Nullable Object name) {
            return get(name) != null;
        }

        @Override
        public Set<Map.Entry<String, JsonNode>> entrySet() {
            return new AbstractSet<>() {
                @Override
                public int size() {
                    return CompactFields.this.size();
                }

                @Override
                public Iterator<Map.Entry<String, JsonNode>> iterator() {
                    return new FieldIterator();
                }
            };
        }

        private final class FieldIterator implements Iterator<Map.Entry<String, JsonNode>> {
            private int next;

            @Override
            public boolean hasNext() {
                return next < slots.length;
            }

            @Override
            public Map.Entry<String, JsonNode> next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                next += 2;
                return Map.entry((String) slots[next - 2], (JsonNode) slots[next - 1]);
            }
        }
    }
}
