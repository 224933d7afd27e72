package io.leme.machinery.codec.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.meta.BundledText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Adds the fields that kube-apiserver always writes, from the table `zero-values.txt` beside this
/// class. Typed clients send them too, so an object is the same whichever client wrote it.
public final class ZeroValues {
    private static final String TABLE = "zero-values.txt";
    private static final Map<String, List<Zero>> BY_MESSAGE =
            parse(BundledText.read(ZeroValues.class, TABLE));

    private record Zero(String field, JsonNode value) {}

    private ZeroValues() {}

    /// Adds the absent fields to an object and to all structures in it.
    public static void fill(ObjectNode object, ObjectSchema schema) {
        StructureVisitor.forEach(object, schema, ZeroValues::fillOwn);
    }

    /// Adds the absent fields of one structure.
    public static void fillOwn(ObjectNode structure, ObjectSchema schema) {
        for (Zero zero : BY_MESSAGE.getOrDefault(schema.name(), List.of())) {
            if (!structure.has(zero.field())) {
                structure.set(zero.field(), zero.value().deepCopy());
            }
        }
    }

    /// An object in which nothing is set.
    public static ObjectNode emptyObject(ObjectSchema schema) {
        ObjectNode empty = JsonNodeFactory.instance.objectNode();
        fill(empty, schema);
        return empty;
    }

    private static Map<String, List<Zero>> parse(String table) {
        Map<String, List<Zero>> byMessage = new HashMap<>();
        String protobufPackage = "";
        for (String line : table.split("\n")) {
            if (!line.startsWith(" ")) {
                protobufPackage = line;
                continue;
            }
            String[] words = line.strip().split(" ");
            List<Zero> zeros = new ArrayList<>();
            for (int i = 1; i < words.length; i++) {
                String[] parts = words[i].split("=");
                zeros.add(new Zero(parts[0], value(parts[1])));
            }
            byMessage.put(protobufPackage + "." + words[0], zeros);
        }
        return byMessage;
    }

    private static JsonNode value(String json) {
        return switch (json) {
            case "null" -> NullNode.instance;
            case "{}" -> JsonNodeFactory.instance.objectNode();
            case "0" -> IntNode.valueOf(0);
            case "false" -> BooleanNode.FALSE;
            default -> TextNode.valueOf(json.substring(1, json.length() - 1));
        };
    }
}
