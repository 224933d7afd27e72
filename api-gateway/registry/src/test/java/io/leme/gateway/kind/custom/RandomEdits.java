package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Changes one place in an object at random, as a careless client would.
record RandomEdits(Random random) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<String> NAMES = List.of("extra", "size", "note", "value");
    private static final List<JsonNode> ODD_VALUES =
            List.of(
                    NODES.nullNode(),
                    NODES.objectNode(),
                    NODES.arrayNode(),
                    NODES.textNode(""),
                    NODES.textNode("<\"\u00e9\">"),
                    NODES.numberNode(0),
                    NODES.numberNode(3.0),
                    NODES.numberNode(1.5),
                    NODES.booleanNode(false));

    /// @param part changed in place; shallow and deep places are about equally likely
    void edit(JsonNode part) {
        List<JsonNode> inner =
                part.valueStream()
                        .filter(each -> each.isContainerNode() && !each.isEmpty())
                        .toList();
        if (!inner.isEmpty() && random.nextInt(4) > 0) {
            edit(any(inner));
        } else if (part instanceof ObjectNode object && !object.isEmpty()) {
            editField(object, any(object.propertyStream().map(Map.Entry::getKey).toList()));
        } else if (part instanceof ArrayNode list && !list.isEmpty()) {
            editItem(list, random.nextInt(list.size()));
        }
    }

    private void editField(ObjectNode object, String name) {
        switch (random.nextInt(8)) {
            case 0 -> object.remove(name);
            case 1 -> object.set(name, any(ODD_VALUES).deepCopy());
            case 2 -> object.set(any(NAMES), any(ODD_VALUES).deepCopy());
            case 3 -> object.set(name, object.remove(name));
            default -> object.set(name, similar(object.path(name)));
        }
    }

    private void editItem(ArrayNode list, int index) {
        switch (random.nextInt(4)) {
            case 0 -> list.remove(index);
            case 1 -> list.add(list.remove(index));
            case 2 -> list.add(list.get(index).<JsonNode>deepCopy());
            default -> list.set(index, similar(list.get(index)));
        }
    }

    private JsonNode similar(JsonNode value) {
        if (value.isNumber()) {
            return NODES.numberNode(random.nextInt(100));
        }
        return value.isTextual() ? NODES.textNode("t" + random.nextInt(20)) : value;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
