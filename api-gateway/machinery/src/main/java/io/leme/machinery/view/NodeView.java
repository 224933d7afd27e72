package io.leme.machinery.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.SimulationKeys;

/// A node.
public record NodeView(JsonNode tree) {
    public Condition ready() {
        return Condition.find(tree.path("status"), "Ready");
    }

    public boolean isSimulated() {
        return tree.path("metadata")
                .path("labels")
                .path(SimulationKeys.NODE_LABEL)
                .asText()
                .equals("true");
    }

    public boolean isUnschedulable() {
        return tree.path("spec").path("unschedulable").asBoolean();
    }

    public JsonNode taints() {
        return tree.path("spec").path("taints");
    }

    /// The quantities that the node offers to pods, by resource.
    public JsonNode allocatable() {
        return tree.path("status").path("allocatable");
    }
}
