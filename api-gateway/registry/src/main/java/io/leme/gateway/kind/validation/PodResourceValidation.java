package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.gateway.admission.pod.PodUsage;
import io.leme.gateway.admission.pod.ResourceAmounts;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Validates the resources and resource claims of a pod as a whole, and that its containers keep to
/// them.
final class PodResourceValidation {
    private PodResourceValidation() {}

    static void check(ValidatedField spec) {
        Set<String> claims = new TreeSet<>();
        for (ValidatedField claim : spec.at("resourceClaims").elements()) {
            claims.add(claim.at("name").text());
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
            podLevel(spec);
        }
        if (spec.at("overhead").isNonEmpty()) {
            ObjectNode limits = JsonNodeFactory.instance.objectNode();
            ContainerResourceValidation.check(
                    spec.at("overhead").with(limits.set("limits", spec.at("overhead").value())));
        }
    }

    private static void podLevel(ValidatedField spec) {
        ValidatedField resources = spec.at("resources");
        if (spec.at("os").at("name").text().equals("windows")) {
            resources.forbidden("may not be set for a windows pod");
            return;
        }
        if (resources.at("claims").isPresent()) {
            resources.at("claims").forbidden("claims may not be set for Resources at pod-level");
        }
        ContainerResourceValidation.check(resources);
        for (String list : List.of("limits", "requests")) {
            resources.at(list).entries().stream()
                    .filter(amount -> !PodUsage.isPodLevel(amount.name()))
                    .forEach(amount ->
                            amount.with(TextNode.valueOf(amount.name()))
                                    .notSupported(List.of("cpu", PodUsage.HUGE_PAGES, "memory")));
        }
        covers(spec, "requests", _ -> true);
        covers(spec, "limits", name -> name.startsWith(PodUsage.HUGE_PAGES));
        containerLimits(spec);
    }

    /// An amount of the pod is at least the sum of its containers, or else it would hide them from
    /// quotas.
    private static void covers(ValidatedField spec, String list, Predicate<String> applies) {
        PodUsage.ofContainers(spec.value(), list)
                .forEach((name, sum) -> {
                    ValidatedField own = spec.at("resources").at(list).key(name);
                    if (applies.test(name)
                            && own.isPresent()
                            && sum.compareTo(own.quantity()) > 0) {
                        own.invalid(
                                "must be greater than or equal to aggregate container %s of %s"
                                        .formatted(list, ResourceAmounts.text(sum, own.text())));
                    }
                });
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

    private static void containerLimits(ValidatedField spec) {
        ValidatedField resources = spec.at("resources");
        ValidatedField containers = spec.at("containers");
        // Kubernetes names the containers as if they were among the resources.
        for (ValidatedField container :
                resources.at(containers.name()).with(containers.value()).elements()) {
            for (ValidatedField own : container.at("resources").at("limits").entries()) {
                ValidatedField most = resources.at("limits").key(own.name());
                if (most.isPresent() && own.quantity().compareTo(most.quantity()) > 0) {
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
