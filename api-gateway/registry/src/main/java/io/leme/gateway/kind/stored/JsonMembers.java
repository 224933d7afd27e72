package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// Moves members between the structures of an object that is being converted.
final class JsonMembers {
    private JsonMembers() {}

    /// The structures in a list.
    static List<ObjectNode> structures(JsonNode list) {
        return list.valueStream().filter(JsonNode::isObject).map(ObjectNode.class::cast).toList();
    }

    /// Does nothing if the member is absent.
    static void move(ObjectNode from, String name, ObjectNode to, String newName) {
        JsonNode value = from.remove(name);
        if (value != null) {
            to.set(newName, value);
        }
    }

    static void rename(ObjectNode structure, String name, String newName) {
        move(structure, name, structure, newName);
    }
}
