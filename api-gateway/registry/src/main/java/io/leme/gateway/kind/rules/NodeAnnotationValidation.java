package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.validation.AnnotationJson;
import io.leme.gateway.kind.validation.ValidatedField;

/// Validates the annotations of a node that hold JSON: taints, and the pods that it avoids.
final class NodeAnnotationValidation {
    private static final String TAINTS = "scheduler.alpha.kubernetes.io/taints";
    private static final String AVOIDED = "scheduler.alpha.kubernetes.io/preferAvoidPods";

    private NodeAnnotationValidation() {}

    /// Validates the values that differ from the stored ones.
    ///
    /// @param current missing for a new node
    static void check(ValidatedField node, JsonNode current) {
        ValidatedField annotations = node.at("metadata").at("annotations");
        JsonNode before = current.at("/metadata/annotations");
        if (annotations.at(TAINTS).isChangedFrom(before)) {
            JsonNode taints = AnnotationJson.list(annotations, TAINTS, "taints");
            NodeRules.taints(annotations.at(TAINTS).with(taints));
        }
        if (annotations.at(AVOIDED).isChangedFrom(before)) {
            JsonNode avoided = AnnotationJson.value(annotations, AVOIDED).path("preferAvoidPods");
            annotations
                    .at(AVOIDED)
                    .with(avoided)
                    .elements()
                    .forEach(NodeAnnotationValidation::avoided);
        }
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
}
