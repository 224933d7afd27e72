package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ResourceNameValidation;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.List;
import java.util.Set;

/// Resource quotas: their limits and scopes.
public final class ResourceQuotaRules implements KindRules {
    private static final String BEST_EFFORT = "BestEffort";
    private static final String OF_VOLUMES = "VolumeAttributesClass";
    private static final Set<String> POD_SCOPES =
            Set.of(
                    "Terminating",
                    "NotTerminating",
                    "NotBestEffort",
                    "PriorityClass",
                    "CrossNamespacePodAffinity");

    private static final Set<String> OF_PODS =
            Set.of(
                    "pods",
                    "cpu",
                    "memory",
                    "limits.cpu",
                    "limits.memory",
                    "requests.cpu",
                    "requests.memory");

    @Override
    public void validate(ValidatedField quota) {
        ValidatedField spec = quota.at("spec");
        ValidatedField hard = spec.at("hard");
        hard.entries().forEach(ResourceNameValidation::ofQuota);
        ValidatedField scopes = spec.at("scopes");
        List<String> names = scopes.texts();
        for (String scope : names) {
            if (!isKnown(scope)) {
                scopes.invalid("unsupported scope");
            }
            unfit(scope, hard, scopes);
        }
        conflicts(names, scopes);
        ValidatedField chosen = spec.at("scopeSelector").at("matchExpressions");
        for (ValidatedField requirement : chosen.elements()) {
            // Errors name the list, not the requirement, as in Kubernetes.
            requirement(chosen.with(requirement.value()));
            unfit(requirement.at("scopeName").text(), hard, chosen);
        }
        conflicts(
                chosen.elements().stream().map(each -> each.at("scopeName").text()).toList(),
                chosen);
    }

    @Override
    public void validateStatus(ValidatedField quota, ObjectNode current) {
        ValidatedField status = quota.at("status");
        status.at("hard").entries().forEach(ResourceNameValidation::ofQuota);
        status.at("used").entries().forEach(ResourceNameValidation::ofQuota);
    }

    private static boolean isKnown(String scope) {
        return scope.equals(BEST_EFFORT) || scope.equals(OF_VOLUMES) || POD_SCOPES.contains(scope);
    }

    /// Adds an error for each limited resource that objects of the scope don't have.
    private static void unfit(String scope, ValidatedField hard, ValidatedField told) {
        for (ValidatedField amount : hard.entries()) {
            String name = amount.name();
            boolean fits =
                    switch (scope) {
                        case BEST_EFFORT -> name.equals("pods");
                        case OF_VOLUMES ->
                                name.equals("persistentvolumeclaims")
                                        || name.equals("requests.storage");
                        default -> !POD_SCOPES.contains(scope) || OF_PODS.contains(name);
                    };
            if (!fits && ResourceNameValidation.isOfQuotas(name)) {
                told.invalid("unsupported scope applied to resource");
            }
        }
    }

    private static void conflicts(List<String> scopes, ValidatedField told) {
        if (scopes.containsAll(List.of(BEST_EFFORT, "NotBestEffort"))
                || scopes.containsAll(List.of("Terminating", "NotTerminating"))) {
            told.invalid("conflicting scopes");
        }
    }

    private static void requirement(ValidatedField requirement) {
        if (!isKnown(requirement.at("scopeName").text())) {
            requirement.at("scopeName").invalid("unsupported scope");
        }
        RuleTable.check("scope-requirement", requirement);
    }
}
