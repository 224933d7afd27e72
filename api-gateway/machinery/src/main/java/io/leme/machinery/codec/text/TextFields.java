package io.leme.machinery.codec.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fields of an object of a [TextTree], which are parsed on first use and report changes.
final class TextFields extends AbstractMap<String, JsonNode> {
    private final TextPart part;
    private volatile @Nullable Map<String, Field> parsed;

    TextFields(TextPart part) {
        this.part = part;
    }

    private final class Field extends SimpleEntry<String, JsonNode> {
        Field(String name, JsonNode value) {
            super(name, value);
        }

        @Override
        public JsonNode setValue(JsonNode value) {
            part.replace(getValue(), value);
            return super.setValue(value);
        }
    }

    private Map<String, Field> fields() {
        Map<String, Field> known = parsed;
        if (known == null) {
            known = new LinkedHashMap<>();
            JsonCursor cursor = part.source().cursor();
            cursor.enter('{');
            while (cursor.nextField()) {
                String name = cursor.string();
                known.put(name, new Field(name, part.read(cursor)));
            }
            parsed = known;
        }
        return known;
    }

    @Override
    public boolean isEmpty() {
        return parsed == null ? part.source().length() == "{}".length() : size() == 0;
    }

    @Override
    public int size() {
        return fields().size();
    }

    @Override
    public boolean containsKey(Object name) {
        return fields().containsKey(name);
    }

    @Override
    public @Nullable JsonNode get(Object name) {
        Field field = fields().get(name);
        return field == null ? null : field.getValue();
    }

    @Override
    public @Nullable JsonNode put(String name, JsonNode value) {
        Field field = fields().get(name);
        if (field != null) {
            return field.setValue(value);
        }
        fields().put(name, new Field(name, value));
        part.change();
        return null;
    }

    @Override
    public @Nullable JsonNode remove(Object name) {
        Field field = fields().remove(name);
        if (field == null) {
            return null;
        }
        part.change();
        return field.getValue();
    }

    @Override
    public void clear() {
        fields().clear();
        part.change();
    }

    @Override
    public Set<Entry<String, JsonNode>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return fields().size();
            }

            @Override
            public Iterator<Entry<String, JsonNode>> iterator() {
                return new Fields(fields().values().iterator());
            }
        };
    }

    private final class Fields implements Iterator<Entry<String, JsonNode>> {
        private final Iterator<Field> rest;

        Fields(Iterator<Field> rest) {
            this.rest = rest;
        }

        @Override
        public boolean hasNext() {
            return rest.hasNext();
        }

        @Override
        public Entry<String, JsonNode> next() {
            return rest.next();
        }

        @Override
        public void remove() {
            rest.remove();
            part.change();
        }
    }
}
