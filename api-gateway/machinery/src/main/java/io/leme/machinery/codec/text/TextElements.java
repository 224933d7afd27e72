package io.leme.machinery.codec.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The elements of an array of a [TextTree], which are parsed on first use and report changes.
final class TextElements extends AbstractList<JsonNode> implements RandomAccess {
    private final TextPart part;
    private volatile @Nullable List<JsonNode> parsed;

    TextElements(TextPart part) {
        this.part = part;
    }

    private List<JsonNode> elements() {
        List<JsonNode> known = parsed;
        if (known == null) {
            known = new ArrayList<>();
            JsonCursor cursor = part.source().cursor();
            cursor.enter('[');
            while (cursor.nextElement()) {
                known.add(part.read(cursor));
            }
            parsed = known;
        }
        return known;
    }

    @Override
    public boolean isEmpty() {
        return parsed == null ? part.source().length() == "[]".length() : size() == 0;
    }

    @Override
    public int size() {
        return elements().size();
    }

    @Override
    public JsonNode get(int index) {
        return elements().get(index);
    }

    @Override
    public JsonNode set(int index, JsonNode element) {
        JsonNode before = elements().set(index, element);
        part.replace(before, element);
        return before;
    }

    @Override
    public void add(int index, JsonNode element) {
        elements().add(index, element);
        part.change();
    }

    @Override
    public JsonNode remove(int index) {
        part.change();
        return elements().remove(index);
    }

    @Override
    public boolean removeIf(Predicate<? super JsonNode> removed) {
        boolean any = elements().removeIf(removed);
        if (any) {
            part.change();
        }
        return any;
    }

    @Override
    public void clear() {
        elements().clear();
        part.change();
    }
}
