package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.BundledText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
        OpenApiV2ProtobufWriter messages = new OpenApiV2ProtobufWriter();
        messages.read(BundledText.read(OpenApiV2ProtobufWriter.class, TABLE));
        return messages;
    }

    private void read(String table) {
        List<Field> fields = new ArrayList<>();
        for (String line : table.lines().filter(each -> !each.startsWith("#")).toList()) {
            if (line.startsWith(" ")) {
                String[] words = line.strip().split(" ", 3);
                fields.add(new Field(words[0], Integer.parseInt(words[1]), words[2]));
            } else {
                fields = new ArrayList<>();
                messages.put(line, fields);
            }
        }
    }

    byte[] write(JsonNode document) {
        try {
            return message(DOCUMENT, document).toByteArray();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private ByteString message(String type, JsonNode value) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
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
                    pair(out, field, each.getKey(), each.getValue());
                }
            }
        }
        out.flush();
        return bytes.toByteString();
    }

    private static boolean isPairOf(Field field, String key) {
        return field.name().equals("*") || (field.name().equals("x-") && key.startsWith("x-"));
    }

    private void pair(CodedOutputStream out, Field field, String key, JsonNode value)
            throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream pair = CodedOutputStream.newInstance(bytes);
        pair.writeString(NAME, key);
        write(pair, new Field(key, VALUE, field.type()), value);
        pair.flush();
        out.writeBytes(field.number(), bytes.toByteString());
    }

    private void write(CodedOutputStream out, Field field, JsonNode value) throws IOException {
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
            case "text" -> out.writeString(number, value.asText(""));
            case "flag" -> out.writeBool(number, value.asBoolean(false));
            case "whole" -> out.writeInt64(number, value.asLong());
            case "real" -> out.writeDouble(number, value.asDouble());
            case "any" -> out.writeBytes(number, yaml(value));
            default -> out.writeBytes(number, message(field.type(), value));
        }
    }

    /// Writes a value as YAML, of which JSON is a subset.
    private static ByteString yaml(JsonNode value) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        JsonNode shown = value.isMissingNode() ? JsonNodeFactory.instance.nullNode() : value;
        out.writeString(YAML, new String(JsonText.compact(shown), StandardCharsets.UTF_8));
        out.flush();
        return bytes.toByteString();
    }
}
