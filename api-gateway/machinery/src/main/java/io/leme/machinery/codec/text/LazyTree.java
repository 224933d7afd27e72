package io.leme.machinery.codec.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fields of a read-only tree, each parsed when it is first asked for.
///
/// Threads: one.
public final class LazyTree extends AbstractMap<String, JsonNode> {
    private final Source source;
    private final Map<String, Field> seen = new LinkedHashMap<>();

    /// Where the search goes on: at the value of the last field seen, if any; -1 at the end.
    private int resumeAt;

    /// The text that all nodes of a tree share.
    private record Source(JsonCursor cursor, int knownFrom, int knownTo) {}

    private static final class Field {
        private final int position;
        private @Nullable JsonNode value;

        Field(int position) {
            this.position = position;
        }
    }

    private LazyTree(Source source, int brace) {
        this.source = source;
        this.resumeAt = brace + 1;
    }

    /// @param text begins with the brace of an object
    public static ObjectNode of(byte[] text) {
        return of(text, 0, 0);
    }

    /// Like [#of(byte[])], with the offsets of a value that need not be scanned to find its end.
    public static ObjectNode of(byte[] text, int knownFrom, int knownTo) {
        var source = new Source(new JsonCursor(text, 0), knownFrom, knownTo);
        return new ObjectNode(JsonNodeFactory.instance, new LazyTree(source, 0));
    }

    @Override
    public @Nullable JsonNode get(Object name) {
        Field field = seen.get(name);
        while (field == null && resumeAt >= 0) {
            if (name.equals(nextName())) {
                field = seen.get(name);
            }
        }
        return field == null ? null : value(field);
    }

    @Override
    public Set<Map.Entry<String, JsonNode>> entrySet() {
        readNames();
        Map<String, JsonNode> all = new LinkedHashMap<>();
        seen.forEach((name, field) -> all.put(name, value(field)));
        return Collections.unmodifiableMap(all).entrySet();
    }

    @Override
    public int size() {
        readNames();
        return seen.size();
    }

    private void readNames() {
        while (resumeAt >= 0) {
            nextName();
        }
    }

    private @Nullable String nextName() {
        JsonCursor cursor = source.cursor();
        cursor.moveTo(resumeAt);
        if (resumeAt == source.knownFrom()) {
            cursor.moveTo(source.knownTo());
        } else if (!seen.isEmpty()) {
            cursor.skip();
        }
        if (!cursor.nextField()) {
            resumeAt = -1;
            return null;
        }
        resumeAt = cursor.position();
        String name = cursor.string();
        seen.put(name, new Field(resumeAt));
        return name;
    }

    private JsonNode value(Field field) {
        if (field.value == null) {
            source.cursor().moveTo(field.position);
            field.value = read(source.cursor());
        }
        return field.value;
    }

    /// Leaves the cursor at an object, and behind any other value.
    private JsonNode read(JsonCursor cursor) {
        if (cursor.peek() == '{') {
            return new ObjectNode(
                    JsonNodeFactory.instance, new LazyTree(source, cursor.position()));
        }
        if (cursor.peek() != '[') {
            return cursor.scalar();
        }
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        cursor.enter('[');
        while (cursor.nextElement()) {
            JsonNode element = read(cursor);
            array.add(element);
            if (element.isObject()) {
                cursor.skip();
            }
        }
        return array;
    }
}
