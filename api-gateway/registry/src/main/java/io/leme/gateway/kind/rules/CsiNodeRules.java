package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;

/// CSI nodes: only the volume limit of a registered driver may change.
public final class CsiNodeRules implements KindRules {

    @Override
    public void validateUpdate(ValidatedField node, ObjectNode current) {
        for (JsonNode before : current.at("/spec/drivers")) {
            for (JsonNode after : node.tree().at("/spec/drivers")) {
                boolean same = after.path("name").equals(before.path("name"));
                if (same && !withoutCount(after).equals(withoutCount(before))) {
                    node.at("spec").at("drivers").with(after).invalid("field is immutable");
                }
            }
        }
    }

    private static JsonNode withoutCount(JsonNode driver) {
        return ((ObjectNode) driver.deepCopy()).without("allocatable");
    }
}
