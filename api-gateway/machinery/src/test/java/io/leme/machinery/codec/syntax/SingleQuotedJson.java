package io.leme.machinery.codec.syntax;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;

/// Reads JSON that has single quotes in the place of double ones, so that tests need no escapes.
public final class SingleQuotedJson {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private SingleQuotedJson() {}

    public static byte[] bytes(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    public static ObjectNode tree(String text) {
        return (ObjectNode) json(text);
    }

    public static JsonNode json(String text) {
        try {
            return MAPPER.readTree(text.replace('\'', '"'));
        } catch (JsonProcessingException broken) {
            throw new AssertionError(broken);
        }
    }
}
