package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import java.util.HashSet;
import java.util.Set;

/// CSI nodes: the topology keys of their drivers. Of a driver that is there, only the number of
/// volumes may change.
public final class CsiNodeRules implements KindRules {
    @Override
    public void validate(ValidatedField node) {
        for (ValidatedField driver : drivers(node).elements()) {
            Set<String> seen = new HashSet<>();
            for (ValidatedField key : driver.at("topologyKeys").elements()) {
                if (!key.isNonEmpty()) {
                    driver.required("");
                }
                if (!seen.add(key.text())) {
                    driver.duplicateOf(key.text());
                }
                NameRules.qualifiedName(key.text())
                        .forEach(problem -> driver.invalid(key.text(), problem));
            }
        }
    }

    @Override
    public void validateUpdate(ValidatedField node, ObjectNode current) {
        for (JsonNode before : current.at("/spec/drivers")) {
            for (JsonNode after : node.tree().at("/spec/drivers")) {
                boolean same = after.path("name").equals(before.path("name"));
                if (same && !withoutCount(after).equals(withoutCount(before))) {
                    drivers(node).with(after).invalid("field is immutable");
                }
            }
        }
    }

    private static JsonNode withoutCount(JsonNode driver) {
        return ((ObjectNode) driver.deepCopy()).without("allocatable");
    }

    private static ValidatedField drivers(ValidatedField node) {
        return node.at("spec").at("drivers");
    }
}
