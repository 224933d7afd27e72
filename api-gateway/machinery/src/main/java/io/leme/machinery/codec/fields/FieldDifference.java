package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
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
        for (Map.Entry<String, JsonNode> each : shape.children(after).entrySet()) {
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
