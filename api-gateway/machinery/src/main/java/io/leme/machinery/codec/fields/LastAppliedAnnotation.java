package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.text.SettledParts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// The annotation in which `kubectl apply` keeps the configuration that it applied last. It lets
/// users change between that command and `kubectl apply --server-side`.
final class LastAppliedAnnotation {
    /// The field manager of `kubectl apply --server-side`.
    static final String MANAGER = "kubectl";

    private static final String KEY = "kubectl.kubernetes.io/last-applied-configuration";
    private static final int MAX_ANNOTATIONS_BYTES = 256 * 1024;

    private LastAppliedAnnotation() {}

    /// The fields that still have the values that were applied. kubectl takes them over without a
    /// conflict.
    static FieldSet unchangedFields(
            ObjectNode live, String apiVersion, TypeRef shape, SettledParts settled) {
        String text = annotations(live).path(KEY).asText("");
        ObjectNode applied;
        try {
            applied = JsonText.parseStored(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException notAnObject) {
            return FieldSet.EMPTY;
        }
        if (!applied.path("apiVersion").asText("").equals(apiVersion)) {
            return FieldSet.EMPTY;
        }
        return TreeFields.named(applied, shape, FieldSet.EMPTY, settled)
                .minus(FieldDifference.between(applied, live, shape).touched());
    }

    /// Updates the annotation where it exists, because the next `kubectl apply` finds the fields to
    /// remove by it. It is dropped if it would make the object invalid by its size.
    static void update(ObjectNode object, ObjectNode configuration) {
        if (!(annotations(object) instanceof ObjectNode annotations)
                || annotations.path(KEY).asText("").isEmpty()) {
            return;
        }
        ObjectNode applied = configuration.deepCopy();
        if (annotations(applied) instanceof ObjectNode own) {
            own.remove(KEY);
        }
        annotations.put(KEY, new String(JsonText.compact(applied), StandardCharsets.UTF_8) + "\n");
        long bytes = 0;
        for (Map.Entry<String, JsonNode> each : annotations.properties()) {
            bytes +=
                    each.getKey().length()
                            + each.getValue().asText("").getBytes(StandardCharsets.UTF_8).length;
        }
        if (bytes > MAX_ANNOTATIONS_BYTES) {
            annotations.remove(KEY);
        }
    }

    private static JsonNode annotations(ObjectNode object) {
        return object.path("metadata").path("annotations");
    }
}
