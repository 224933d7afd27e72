package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The paths in which two trees differ.
///
/// @param changed added paths, and paths with another value
/// @param removed removed paths
record FieldDifference(FieldSet changed, FieldSet removed) {
    private static final FieldDifference NONE = new FieldDifference(FieldSet.EMPTY, FieldSet.EMPTY);

    static FieldDifference between(JsonNode before, JsonNode after, TypeRef shape) {
        return before.equals(after) ? NONE : ofUnequal(before, after, shape);
    }

    private static FieldDifference ofUnequal(JsonNode before, JsonNode after, TypeRef shape) {
        var changed = new FieldSet.Builder();
        var removed = new FieldSet.Builder();
        Map<String, JsonNode> old = shape.children(before);
        Map<String, JsonNode> next = shape.children(after);
        Map<String, List<JsonNode>> oldRepeated = takeRepeated(before, old, shape);
        Map<String, List<JsonNode>> nextRepeated = takeRepeated(after, next, shape);
        nextRepeated.forEach((element, items) ->
                changed.put(
                        element,
                        items.equals(oldRepeated.remove(element))
                                ? FieldSet.EMPTY
                                : FieldSet.MEMBER));
        oldRepeated.keySet().forEach(element -> removed.put(element, FieldSet.MEMBER));
        for (Map.Entry<String, JsonNode> each : next.entrySet()) {
            String element = each.getKey();
            JsonNode was = old.remove(element);
            if (was == null) {
                changed.put(element, TreeFields.all(each.getValue(), shape.child(element)));
            } else if (!was.equals(each.getValue())) {
                FieldDifference below = ofUnequal(was, each.getValue(), shape.child(element));
                changed.put(element, below.changed);
                removed.put(element, below.removed);
            }
        }
        for (Map.Entry<String, JsonNode> each : old.entrySet()) {
            removed.put(each.getKey(), TreeFields.all(each.getValue(), shape.child(each.getKey())));
        }
        boolean replaced =
                isLeaf(before, shape)
                        || isLeaf(after, shape)
                        || (before.isEmpty() && after.isEmpty());
        return new FieldDifference(changed.build(replaced), removed.build(false));
    }

    /// Takes the items of a list that share a key out of its children. They count as one atomic
    /// value.
    private static Map<String, List<JsonNode>> takeRepeated(
            JsonNode value, Map<String, JsonNode> children, TypeRef shape) {
        Map<String, List<JsonNode>> repeated = new HashMap<>();
        if (shape.isGranular(value) && children.size() < value.size()) {
            shape.entries(value)
                    .forEach(each ->
                            repeated.computeIfAbsent(each.getKey(), _ -> new ArrayList<>())
                                    .add(each.getValue()));
            repeated.values().removeIf(items -> items.size() == 1);
            children.keySet().removeAll(repeated.keySet());
        }
        return repeated;
    }

    /// A null in the place of a list or a map counts as an empty one.
    private static boolean isLeaf(JsonNode value, TypeRef shape) {
        return !value.isNull() && !shape.isGranular(value);
    }

    FieldSet touched() {
        return changed.union(removed);
    }

    boolean isEmpty() {
        return changed.isEmpty() && removed.isEmpty();
    }
}
