package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.codec.syntax.JsonSyntax;
import io.leme.machinery.codec.syntax.TreeMeter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// Reads JSON in annotations and in the data of secrets, and reports syntax errors.
public final class AnnotationJson {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private AnnotationJson() {}

    /// Missing if the annotation is empty, or was reported.
    public static JsonNode value(ValidatedField annotations, String key) {
        return read(annotations.at(key).text().getBytes(StandardCharsets.UTF_8), annotations, key);
    }

    /// The error shows at most one character of the secret data.
    static void checkSecret(ValidatedField data) {
        read(Base64.getMimeDecoder().decode(data.text()), data, "<secret contents redacted>");
    }

    private static JsonNode read(byte[] text, ValidatedField field, String shown) {
        new TreeMeter().add(TreeCost.ofJson(text));
        try {
            return JSON.readTree(text);
        } catch (IOException unreadable) {
            field.invalid(shown, JsonSyntax.problem(text, unreadable));
            return MissingNode.getInstance();
        }
    }

    /// Like [#value], and reports a value that is neither a list nor null.
    ///
    /// @param elements what the list holds, for the error
    public static JsonNode list(ValidatedField annotations, String key, String elements) {
        JsonNode list = value(annotations, key);
        if (list.isArray() || list.isNull() || list.isMissingNode()) {
            return list;
        }
        annotations.invalid(key, "must be a list of " + elements);
        return MissingNode.getInstance();
    }
}
