package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.codec.text.SourceText;
import io.leme.machinery.meta.status.ErrorLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Merges object trees by the ownership granularity of their fields.
///
/// @param settled has the parts of configurations that are free of duplicates, and the live parts
///   that they leave as they are
record TreeMerge(SettledParts settled) {
    private enum Step {
        FIND_DUPLICATES,
        MERGE
    }

    /// Describes the list elements that are null or repeated although the schema forbids it.
    List<String> duplicates(JsonNode tree, TypeRef shape) {
        List<String> problems = new ArrayList<>();
        findDuplicates(tree, shape, new ArrayList<>(), problems);
        return problems;
    }

    /// @param path the elements that lead to the tree
    private void findDuplicates(
            JsonNode tree, TypeRef shape, List<String> path, List<String> problems) {
        if (!shape.isGranular(tree) || settled.contains(tree, Step.FIND_DUPLICATES, shape.type())) {
            return;
        }
        Set<String> seen = new HashSet<>();
        for (Map.Entry<String, JsonNode> each : shape.entries(tree)) {
            String element = each.getKey();
            if (tree.isArray() && each.getValue().isNull() && problems.isEmpty()) {
                problems.add(
                        path.stream().reduce("", PathElement::below)
                                + ": element "
                                + seen.size()
                                + ": associative list "
                                + (element.startsWith("v:")
                                        ? "without keys has an element that's an explicit null"
                                        : "with keys may not have a null element"));
            }
            if (tree.isArray()
                    && !seen.add(element)
                    && problems.size() < ErrorLimits.MAX_PROBLEMS) {
                problems.add(
                        path.stream().reduce("", PathElement::below)
                                + ": duplicate entries for key "
                                + PathElement.describe(element));
            }
            if (each.getValue().isContainerNode()) {
                path.add(element);
                findDuplicates(each.getValue(), shape.child(element), path, problems);
                path.removeLast();
            }
        }
        if (problems.isEmpty()) {
            settled.add(tree, Step.FIND_DUPLICATES, shape.type());
        }
    }

    /// Merges a configuration that has no duplicates into the live tree. Neither is changed.
    JsonNode merge(@Nullable JsonNode live, JsonNode configuration, TypeRef shape) {
        return mergeInto(live == null ? null : live.deepCopy(), configuration, shape);
    }

    /// @param live changed in place, and only where the configuration differs
    /// @return `live`, or the value that replaces it
    private JsonNode mergeInto(@Nullable JsonNode live, JsonNode configuration, TypeRef shape) {
        if (live != null
                && (live.isValueNode()
                        ? live.equals(configuration)
                        : SourceText.same(live, configuration))) {
            return live;
        }
        if (live != null && configuration.isNull() && shape.isGranular(live) && !live.isEmpty()) {
            // It counts as an empty list or map, and leaves the parts to their owners.
            return live;
        }
        if (live == null || !shape.isGranular(live) || !shape.isGranular(configuration)) {
            return configuration.deepCopy();
        }
        if (settled.contains(live, configuration, Step.MERGE, shape.type())) {
            return live;
        }
        if (live instanceof ObjectNode object) {
            mergeFields(object, configuration, shape);
        } else {
            ArrayNode merged =
                    mergeLists(shape.entries(live), shape.children(configuration), shape);
            if (!hasSameElements(merged, live)) {
                return merged;
            }
        }
        settled.add(live, configuration, Step.MERGE, shape.type());
        return live;
    }

    @SuppressWarnings("ReferenceEquality") // Most values stay the same node.
    private void mergeFields(ObjectNode live, JsonNode configuration, TypeRef shape) {
        for (Map.Entry<String, JsonNode> field : configuration.properties()) {
            JsonNode present = live.get(field.getKey());
            JsonNode merged = mergeInto(present, field.getValue(), shape.field(field.getKey()));
            if (merged != present) {
                live.set(field.getKey(), merged);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // Asks for the same nodes.
    private static boolean hasSameElements(JsonNode list, JsonNode other) {
        return list.size() == other.size()
                && IntStream.range(0, list.size()).allMatch(i -> list.get(i) == other.get(i));
    }

    /// Merges a list in the order of the configuration. Live elements that it does not have keep
    /// their places between those that both have, and stay before new ones, as in Kubernetes'
    /// structured-merge-diff. Live elements with the same key are replaced by the one of the
    /// configuration if it has that key.
    private ArrayNode mergeLists(
            List<Map.Entry<String, JsonNode>> present, Map<String, JsonNode> named, TypeRef shape) {
        Map<String, List<JsonNode>> live = new HashMap<>();
        present.forEach(each ->
                live.computeIfAbsent(each.getKey(), _ -> new ArrayList<>()).add(each.getValue()));
        Deque<String> shared = new ArrayDeque<>(named.keySet());
        shared.removeIf(element -> !live.containsKey(element));
        Iterator<Map.Entry<String, JsonNode>> configured = named.entrySet().iterator();
        ArrayNode merged = JsonNodeFactory.instance.arrayNode();
        for (Map.Entry<String, JsonNode> each : present) {
            String element = each.getKey();
            if (!named.containsKey(element)) {
                merged.add(each.getValue());
            } else if (element.equals(shared.peekFirst())) {
                shared.removeFirst();
                String added;
                do {
                    Map.Entry<String, JsonNode> next = configured.next();
                    added = next.getKey();
                    merged.add(mergeElement(next, live, shape));
                } while (!added.equals(element));
            }
        }
        configured.forEachRemaining(next -> merged.add(mergeElement(next, live, shape)));
        return merged;
    }

    private JsonNode mergeElement(
            Map.Entry<String, JsonNode> configured,
            Map<String, List<JsonNode>> live,
            TypeRef shape) {
        String element = configured.getKey();
        List<JsonNode> present = live.getOrDefault(element, List.of());
        return mergeInto(
                present.size() == 1 ? present.getFirst() : null,
                configured.getValue(),
                shape.child(element));
    }
}
