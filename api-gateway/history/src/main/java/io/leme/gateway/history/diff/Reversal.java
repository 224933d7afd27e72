package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.history.diff.ObjectField.Parts;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.GroupKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Takes one change out of the present object: a three-way merge of the object before the change,
/// after it, and now. A field that has changed again is reverted too, and noted as a conflict.
final class Reversal {
    private final GroupKind kind;
    private final List<DifferingField> conflicts = new ArrayList<>();

    Reversal(GroupKind kind) {
        this.kind = kind;
    }

    /// From the value that the change wrote to the present one.
    List<DifferingField> conflicts() {
        return conflicts;
    }

    /// @return the value that the field is to have, which shares nodes with the arguments
    JsonNode revert(ObjectField field, JsonNode before, JsonNode after, JsonNode present) {
        if (JsonEquality.same(before, after)
                || JsonEquality.same(before, present)
                || Bookkeeping.covers(kind, field.path())) {
            return present;
        }
        Optional<List<Parts>> members = field.members(before, after, present);
        if (members.isPresent() && !(before.isEmpty() && after.isEmpty())) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            object.setAll(revertParts(members.get(), field::member));
            return unlessEmptied(object, before);
        }
        Optional<List<Parts>> elements = field.elements(before, after, present);
        if (elements.isPresent()) {
            return unlessEmptied(revertList(field, elements.get()), before);
        }
        if (JsonEquality.same(after, present)) {
            return before;
        }
        // The annotation of a later `kubectl apply` tells the next one which fields to remove.
        if (field.path().equals(FieldPaths.LAST_APPLIED)) {
            return present;
        }
        conflicts.add(new DifferingField(field.path(), after, present));
        return before;
    }

    private static JsonNode unlessEmptied(JsonNode container, JsonNode before) {
        return container.isEmpty() && before.isMissingNode() ? before : container;
    }

    private Map<String, JsonNode> revertParts(
            List<Parts> versions, Function<String, ObjectField> fields) {
        Map<String, JsonNode> reverted = new LinkedHashMap<>();
        for (String key : Parts.allKeys(versions.reversed())) {
            JsonNode value =
                    revert(
                            fields.apply(key),
                            versions.get(0).get(key),
                            versions.get(1).get(key),
                            versions.get(2).get(key));
            if (!value.isMissingNode()) {
                reverted.put(key, value);
            }
        }
        return reverted;
    }

    private ArrayNode revertList(ObjectField field, List<Parts> versions) {
        Parts before = versions.get(0);
        Parts after = versions.get(1);
        Parts present = versions.get(2);
        var reverted = new Parts(revertParts(versions, field::element));
        List<String> order = present.keysSharedWith(reverted);
        if (ObjectDiff.order(field, before, after).isPresent()
                && ObjectDiff.order(field, before, present).isPresent()) {
            ObjectDiff.order(field, after, present).ifPresent(conflicts::add);
            var earlier =
                    before.keysSharedWith(present).stream()
                            .filter(reverted.byKey()::containsKey)
                            .iterator();
            order =
                    order.stream()
                            .map(key -> before.byKey().containsKey(key) ? earlier.next() : key)
                            .toList();
        }
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        withRestored(order, before.keysSharedWith(reverted))
                .forEach(key -> list.add(reverted.get(key)));
        return list;
    }

    /// Puts each element that comes back behind the one that it had followed.
    private static List<String> withRestored(List<String> present, List<String> before) {
        Set<String> kept = new HashSet<>(present);
        List<String> order = new ArrayList<>();
        Map<String, List<String>> followers = new HashMap<>();
        List<String> run = order;
        for (String key : before) {
            if (kept.contains(key)) {
                run = new ArrayList<>();
                followers.put(key, run);
            } else {
                run.add(key);
            }
        }
        for (String key : present) {
            order.add(key);
            order.addAll(followers.getOrDefault(key, List.of()));
        }
        return order;
    }
}
