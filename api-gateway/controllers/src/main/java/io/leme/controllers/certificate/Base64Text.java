package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// Text in the fields that the API holds as Base64, such as the values of a Secret.
final class Base64Text {
    private Base64Text() {}

    /// Empty for a missing field.
    static String decode(JsonNode field) {
        return new String(Base64.getMimeDecoder().decode(field.asText("")), StandardCharsets.UTF_8);
    }

    static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
