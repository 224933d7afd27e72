package io.leme.gateway.registry.kind.validation;

import io.leme.gateway.admission.plugin.PodUsage;
import io.leme.gateway.admission.plugin.ResourceAmounts;
import io.leme.gateway.meta.status.FieldError;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Validates the resources and resource claims of a pod as a whole, and that its containers keep to
/// them.
final class PodResourceValidation {
    private PodResourceValidation() {}

    static void check(ValidatedField spec) {
        Set<String> claims = new TreeSet<>();
        for (ValidatedField claim : spec.at("resourceClaims").elements()) {
            claims.add(claim.at("name").text());
            boolean named = claim.at("resourceClaimName").isPresent();
            if (named == claim.at("resourceClaimTemplateName").isPresent()) {
                claim.invalid(
                        named
                                ? "at most one of `resourceClaimName` or"
                                        + " `resourceClaimTemplateName` may be specified"
                                : "must specify one of: `resourceClaimName`,"
                                        + " `resourceClaimTemplateName`");
            }
        }
        for (String list : List.of("containers", "initContainers")) {
            for (ValidatedField container : spec.at(list).elements()) {
                container
                        .at("resources")
                        .at("claims")
                        .elements()
                        .forEach(each -> reference(each, claims));
            }
        }
        if (spec.at("resources").isPresent()) {
            amounts(spec);
        }
    }

    private static void reference(ValidatedField claim, Set<String> claims) {
        if (!claims.contains(claim.at("name").text())) {
            String known = claims.isEmpty() ? " which is empty" : ": " + String.join(", ", claims);
            claim.errors()
                    .add(
                            new FieldError(
                                    FieldError.Type.NOT_FOUND,
                                    claim.path(),
                                    ": "
                                            + claim.at("name").value()
                                            + ": must be one of the names in"
                                            + " pod.spec.resourceClaims"
                                            + known));
        }
    }

    private static void amounts(ValidatedField spec) {
        ValidatedField resources = spec.at("resources");
        ContainerResourceValidation.check(resources);
        PodUsage.ofContainers(spec.value(), "requests")
                .forEach((name, sum) -> {
                    ValidatedField request = resources.at("requests").key(name);
                    if (request.isPresent()
                            && sum.compareTo(ContainerResourceValidation.number(request)) > 0) {
                        request.invalid(
                                "must be greater than or equal to aggregate container requests of "
                                        + ResourceAmounts.text(sum, request.text()));
                    }
                });
        // Kubernetes names the containers as if they were among the resources.
        for (ValidatedField container :
                resources.at("containers").with(spec.at("containers").value()).elements()) {
            for (ValidatedField own : container.at("resources").at("limits").entries()) {
                ValidatedField most = resources.at("limits").key(own.name());
                if (most.isPresent()
                        && ContainerResourceValidation.number(own)
                                        .compareTo(ContainerResourceValidation.number(most))
                                > 0) {
                    container
                            .key(most.name())
                            .at("limits")
                            .invalid(
                                    own.text(),
                                    "must be less than or equal to pod limits of " + most.text());
                }
            }
        }
    }
}
