package io.leme.gateway.registry.kind.rules;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.gateway.codec.TreeCost;
import io.leme.gateway.codec.syntax.JsonSyntax;
import io.leme.gateway.codec.syntax.TreeMeter;
import io.leme.gateway.registry.kind.validation.ValidatedField;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Validates the annotations of a node that hold JSON: taints, and the pods that it avoids.
final class NodeAnnotationValidation {
    private static final String TAINTS = "scheduler.alpha.kubernetes.io/taints";
    private static final String AVOIDED = "scheduler.alpha.kubernetes.io/preferAvoidPods";
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private NodeAnnotationValidation() {}

    /// Validates the values that differ from the stored ones.
    ///
    /// @param current missing for a new node
    static void check(ValidatedField node, JsonNode current) {
        ValidatedField annotations = node.at("metadata").at("annotations");
        JsonNode before = current.at("/metadata/annotations");
        JsonNode taints = changed(annotations, TAINTS, before);
        if (taints.isObject() || (taints.isValueNode() && !taints.isNull())) {
            annotations.invalid(TAINTS, "must be a list of taints");
        } else {
            NodeRules.taints(annotations.at(TAINTS).with(taints));
        }
        JsonNode avoided = changed(annotations, AVOIDED, before).path("preferAvoidPods");
        annotations.at(AVOIDED).with(avoided).elements().forEach(NodeAnnotationValidation::avoided);
    }

    private static void avoided(ValidatedField entry) {
        JsonNode owner = entry.value().at("/podSignature/podController");
        ValidatedField signature = entry.at("PodSignature");
        if (!owner.isObject()) {
            signature.required("");
        } else if (!owner.path("controller").booleanValue()) {
            signature
                    .at("PodController")
                    .at("Controller")
                    .invalid(false, "must point to a controller");
        }
    }

    /// The JSON in an annotation; missing if that is empty, unchanged or reported as unreadable.
    private static JsonNode changed(ValidatedField annotations, String key, JsonNode before) {
        ValidatedField annotation = annotations.at(key);
        if (!annotation.isNonEmpty() || annotation.value().equals(before.path(key))) {
            return MissingNode.getInstance();
        }
        byte[] text = annotation.text().getBytes(StandardCharsets.UTF_8);
        new TreeMeter().add(TreeCost.ofJson(text));
        try {
            return JSON.readTree(text);
        } catch (IOException unreadable) {
            annotations.invalid(key, JsonSyntax.problem(text, unreadable));
            return MissingNode.getInstance();
        }
    }
}
