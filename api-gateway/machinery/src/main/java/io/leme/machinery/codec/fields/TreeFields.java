package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/// The sets of the paths in a tree.
final class TreeFields {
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
            for (JsonNode each : tree) {
                set.put(shape.elementOf(each), all(each, item));
            }
        }
        return set.build(true);
    }

    /// The paths that an applied configuration contains.
    ///
    /// @param last those of the manager's last apply. The result shares the nodes that are equal,
    ///   below which the apply has nothing to remove.
    static FieldSet named(JsonNode configuration, TypeRef shape, FieldSet last) {
        return named(configuration, shape, false, last);
    }

    /// @param member whether the path of the value is a member even if it has parts
    private static FieldSet named(JsonNode value, TypeRef shape, boolean member, FieldSet last) {
        if (!shape.isGranular(value)) {
            return FieldSet.MEMBER.sharedWith(last);
        }
        if (value.isObject() && value.isEmpty()) {
            // Without a schema, the last apply may have owned fields by this path alone.
            return shape.isDeduced() ? FieldSet.distinctMember() : FieldSet.MEMBER.sharedWith(last);
        }
        var set = new FieldSet.Builder();
        for (Map.Entry<String, JsonNode> each : shape.entries(value)) {
            String element = each.getKey();
            set.put(
                    element,
                    named(
                            each.getValue(),
                            shape.child(element),
                            !shape.declares(element),
                            last.find(element)));
        }
        return set.build(member).sharedWith(last);
    }
}
