package io.leme.gateway.kind.rules;

import io.leme.gateway.kind.validation.ValidatedField;

/// Roles: each rule applies either to resources or to non-resource URLs.
///
/// @param namespaced true for `Role`, which can't have rules for non-resource URLs
public record RoleRules(boolean namespaced) implements KindRules {
    @Override
    public void validate(ValidatedField role) {
        ValidatedField aggregation = role.at("aggregationRule");
        ValidatedField selectors = aggregation.at("clusterRoleSelectors");
        if (aggregation.isPresent() && !selectors.isNonEmpty()) {
            selectors.required(
                    "at least one clusterRoleSelector required if aggregationRule is non-nil");
        }
        for (ValidatedField rule : role.at("rules").elements()) {
            ValidatedField paths = rule.at("nonResourceURLs");
            ValidatedField groups = rule.at("apiGroups");
            ValidatedField resources = rule.at("resources");
            if (paths.isNonEmpty()) {
                if (namespaced) {
                    paths.invalid("namespaced rules cannot apply to non-resource URLs");
                }
                if (groups.isNonEmpty()
                        || resources.isNonEmpty()
                        || rule.at("resourceNames").isNonEmpty()) {
                    paths.invalid(
                            "rules cannot apply to both regular resources and non-resource URLs");
                }
                continue;
            }
            if (!groups.isNonEmpty()) {
                groups.required("resource rules must supply at least one api group");
            }
            if (!resources.isNonEmpty()) {
                resources.required("resource rules must supply at least one resource");
            }
        }
    }
}
