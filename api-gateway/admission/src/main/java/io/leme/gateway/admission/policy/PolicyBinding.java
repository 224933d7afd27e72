package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ValidationAction;
import io.leme.gateway.admission.match.RequestSelector;
import io.leme.machinery.view.ApiEnum;
import java.util.List;

/// The binding of a policy.
///
/// @param selector narrows down the requests of the policy; without rules it does so by labels only
/// @param parameters the `paramRef`; missing if there is none
/// @param actions empty for mutating policies; an unknown one only audits
record PolicyBinding(
        String name,
        String policy,
        RequestSelector selector,
        boolean selectsTypes,
        JsonNode parameters,
        List<ValidationAction> actions) {
    static PolicyBinding of(String name, ObjectNode object) {
        JsonNode spec = object.path("spec");
        JsonNode match = spec.path("matchResources");
        return new PolicyBinding(
                name,
                spec.path("policyName").asText(""),
                RequestSelector.of(
                        match.path("resourceRules"), match.path("excludeResourceRules"), match),
                !match.path("resourceRules").isEmpty(),
                spec.path("paramRef"),
                spec.path("validationActions")
                        .valueStream()
                        .map(action -> ApiEnum.of(ValidationAction.class, action))
                        .map(known -> known.orElse(ValidationAction.AUDIT))
                        .toList());
    }
}
