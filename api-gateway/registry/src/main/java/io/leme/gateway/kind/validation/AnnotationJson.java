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

/// Reads annotations that hold JSON, and reports those that can't be read.
public final class AnnotationJson {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private AnnotationJson() {}

    /// Missing if the annotation is empty, or was reported.
    public static JsonNode value(ValidatedField annotations, String key) {
        byte[] text = annotations.at(key).text().getBytes(StandardCharsets.UTF_8);
        new TreeMeter().add(TreeCost.ofJson(text));
        try {
            return JSON.readTree(text);
        } catch (IOException unreadable) {
            annotations.invalid(key, JsonSyntax.problem(text, unreadable));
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
