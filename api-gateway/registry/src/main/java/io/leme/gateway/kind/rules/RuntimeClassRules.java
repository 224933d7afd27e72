package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ResourceNameValidation;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.HashSet;
import java.util.Set;

/// Runtime classes: their pod overhead and scheduling constraints.
public final class RuntimeClassRules implements KindRules {
    @Override
    public void validate(ValidatedField runtime) {
        // Kubernetes names the overhead as if it were the limits of a container.
        ValidatedField overhead =
                runtime.at("overhead")
                        .at("limits")
                        .with(runtime.tree().path("overhead").path("podFixed"));
        for (ValidatedField amount : overhead.entries()) {
            ResourceNameValidation.ofContainer(amount);
            ResourceNameValidation.quantity(amount);
        }
        ValidatedField scheduling = runtime.at("scheduling");
        RuleTable.check("runtime-scheduling", scheduling);
        Set<Object> seen = new HashSet<>();
        for (ValidatedField toleration : scheduling.at("tolerations").elements()) {
            ObjectNode compared = toleration.value().deepCopy();
            compared.remove("tolerationSeconds");
            if (!seen.add(compared)) {
                toleration.duplicate();
            }
        }
    }
}
