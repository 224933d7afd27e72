package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.IntOrPercentValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.List;

/// Pod disruption budgets: `minAvailable` or `maxUnavailable`, never both.
public final class PodDisruptionBudgetRules implements KindRules {
    @Override
    public void validate(ValidatedField budget) {
        ValidatedField spec = budget.at("spec");
        ValidatedField least = spec.at("minAvailable");
        ValidatedField missing = spec.at("maxUnavailable");
        if (least.isPresent() && missing.isPresent()) {
            ObjectNode shown = JsonNodeFactory.instance.objectNode();
            shown.set("MinAvailable", least.value());
            shown.set("Selector", orNull(spec.at("selector")));
            shown.set("MaxUnavailable", missing.value());
            shown.set("UnhealthyPodEvictionPolicy", orNull(spec.at("unhealthyPodEvictionPolicy")));
            spec.invalid(shown, "minAvailable and maxUnavailable cannot be both set");
        }
        for (ValidatedField amount : List.of(least, missing)) {
            if (amount.isPresent()) {
                IntOrPercentValidation.check(amount);
                IntOrPercentValidation.atMostAll(amount);
            }
        }
    }

    private static JsonNode orNull(ValidatedField place) {
        return place.isPresent() ? place.value() : NullNode.getInstance();
    }
}
