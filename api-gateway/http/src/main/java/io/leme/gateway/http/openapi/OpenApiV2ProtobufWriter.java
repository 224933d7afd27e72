package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.WireBuffer;
import io.leme.machinery.meta.BundledText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Encodes OpenAPI 2 documents as protobuf. The message types are defined in the table beside this
/// class, whose header explains its format. Fields that the table does not name are dropped.
final class OpenApiV2ProtobufWriter {
    private static final String TABLE = "swagger-messages.txt";
    private static final String DOCUMENT = "Document";
    private static final int NAME = 1;
    private static final int VALUE = 2;
    private static final int YAML = 2;

    private final Map<String, List<Field>> messages = new HashMap<>();

    private OpenApiV2ProtobufWriter() {}

    /// A line of the table: a message field.
    private record Field(String name, int number, String type) {
        boolean isWhole() {
            return name.startsWith(".");
        }

        /// Whether the whole value, rather than one of its properties, is written into this field.
        boolean takes(JsonNode value) {
            String[] condition = name.substring(1).split("=", 2);
            return condition.length < 2 || value.path(condition[0]).asText("").equals(condition[1]);
        }
    }

    static OpenApiV2ProtobufWriter load() {
        var writer = new OpenApiV2ProtobufWriter();
        String table = BundledText.read(OpenApiV2ProtobufWriter.class, TABLE);
        List<Field> fields = new ArrayList<>();
        for (String line : table.lines().filter(each -> !each.startsWith("#")).toList()) {
            if (line.startsWith(" ")) {
                String[] words = line.strip().split(" ", 3);
                fields.add(new Field(words[0], Integer.parseInt(words[1]), words[2]));
            } else {
                fields = new ArrayList<>();
                writer.messages.put(line, fields);
            }
        }
        return writer;
    }

    byte[] write(JsonNode document) {
        var out = new WireBuffer(1 << 20);
        message(out, DOCUMENT, document);
        return out.toArray();
    }

    private void message(WireBuffer out, String type, JsonNode value) {
        List<Field> fields = messages.getOrDefault(type, List.of());
        for (Field field : fields) {
            if (field.isWhole() && field.takes(value)) {
                write(out, field, value);
            }
        }
        for (Map.Entry<String, JsonNode> each : value.properties()) {
            for (Field field : fields) {
                if (field.name().equals(each.getKey())) {
                    write(out, field, each.getValue());
                } else if (isPairOf(field, each.getKey())) {
                    int pair = out.open(field.number());
                    out.string(NAME, each.getKey());
                    write(out, new Field(each.getKey(), VALUE, field.type()), each.getValue());
                    out.close(pair);
                }
            }
        }
    }

    private static boolean isPairOf(Field field, String key) {
        return field.name().equals("*") || (field.name().equals("x-") && key.startsWith("x-"));
    }

    private void write(WireBuffer out, Field field, JsonNode value) {
        if (field.type().endsWith("[]")) {
            String single = field.type().substring(0, field.type().length() - 2);
            Iterable<JsonNode> values = value.isArray() ? value : List.of(value);
            for (JsonNode each : values) {
                write(out, new Field(field.name(), field.number(), single), each);
            }
            return;
        }
        int number = field.number();
        switch (field.type()) {
            case "text" -> out.string(number, value.asText(""));
            case "flag" -> out.integer(number, value.asBoolean(false) ? 1 : 0);
            case "whole" -> out.integer(number, value.asLong());
            case "real" ->
                    out.fixed(number, Double.doubleToLongBits(value.asDouble()), Double.BYTES);
            default -> {
                int start = out.open(number);
                if (field.type().equals("any")) {
                    // JSON is a subset of YAML.
                    out.bytes(YAML, JsonText.compact(value));
                } else {
                    message(out, field.type(), value);
                }
                out.close(start);
            }
        }
    }
}
