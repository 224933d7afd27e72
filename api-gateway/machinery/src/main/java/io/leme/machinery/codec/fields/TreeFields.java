package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.text.SettledParts;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The sets of the paths in a tree.
final class TreeFields {
    /// The steps by which a part of a configuration has been found to have the paths of a set.
    private enum Step {
        NAMED,
        NAMED_AS_MEMBER
    }

    private TreeFields() {}

    /// The paths of a tree and of all its parts.
    static FieldSet all(JsonNode tree, TypeRef shape) {
        if (!shape.isGranular(tree)) {
            return FieldSet.MEMBER;
        }
        var set = new FieldSet.Builder();
        if (tree instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                JsonNode value = field.getValue();
                set.put(
                        PathElement.field(field.getKey()),
                        value.isContainerNode()
                                ? all(value, shape.field(field.getKey()))
                                : FieldSet.MEMBER);
            }
        } else {
            TypeRef item = shape.item();
            Set<String> seen = new HashSet<>();
            for (JsonNode each : tree) {
                String element = shape.elementOf(each);
                set.put(element, seen.add(element) ? all(each, item) : FieldSet.MEMBER);
            }
        }
        return set.build(true);
    }

    /// The paths that an applied configuration contains.
    ///
    /// @param last those of the manager's last apply. The result shares the nodes that are equal,
    ///   below which the apply has nothing to remove.
    static FieldSet named(
            JsonNode configuration, TypeRef shape, FieldSet last, SettledParts settled) {
        return named(configuration, shape, Step.NAMED, last, settled);
    }

    /// @param step tells whether the path of the value is a member even if it has parts
    private static FieldSet named(
            JsonNode value, TypeRef shape, Step step, FieldSet last, SettledParts settled) {
        if (!shape.isGranular(value)) {
            return FieldSet.MEMBER.sharedWith(last);
        }
        if (value.isObject() && value.isEmpty()) {
            // Without a schema, the last apply may have owned fields by this path alone.
            return shape.isDeduced() ? FieldSet.distinctMember() : FieldSet.MEMBER.sharedWith(last);
        }
        if (settled.contains(value, last.toJson(), step, shape.type())) {
            return last;
        }
        var set = new FieldSet.Builder();
        for (Map.Entry<String, JsonNode> each : shape.entries(value)) {
            String element = each.getKey();
            set.put(
                    element,
                    named(
                            each.getValue(),
                            shape.child(element),
                            shape.declares(element) ? Step.NAMED : Step.NAMED_AS_MEMBER,
                            last.find(element),
                            settled));
        }
        FieldSet named = set.build(step == Step.NAMED_AS_MEMBER).sharedWith(last);
        if (named.isSameAs(last)) {
            settled.add(value, last.toJson(), step, shape.type());
        }
        return named;
    }
}
