package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.gateway.admission.pod.PodUsage;
import io.leme.gateway.admission.pod.QosClass;
import io.leme.gateway.admission.pod.ResourceAmounts;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.view.ContainerView;
import java.math.BigDecimal;

/// Completes the resources of a pod as a whole from those of its containers.
final class PodResourceDefaults {
    private static final String REQUESTS = "requests";
    private static final String LIMITS = "limits";

    private PodResourceDefaults() {}

    /// As Kubernetes does up to 1.36: requests get defaults only beside limits.
    static void beforeAdmission(JsonNode spec) {
        if (spec.path("resources") instanceof ObjectNode resources && !resources.isEmpty()) {
            hugePagesToContainers(spec, resources);
            if (resources.has(LIMITS)) {
                requestsToContainers(spec, resources);
                requestsToLimits(resources);
            }
        }
    }

    static void afterAdmission(JsonNode spec) {
        if (spec.path("resources") instanceof ObjectNode resources
                && !(resources.path(REQUESTS).isEmpty() && resources.path(LIMITS).isEmpty())) {
            hugePagesToContainers(spec, resources);
            requestsToContainers(spec, resources);
            requestsToLimits(resources);
            limitsToContainers(spec, resources);
        }
    }

    /// @param resources of a pod or of a container
    static void requestsToLimits(ObjectNode resources) {
        resources
                .path(LIMITS)
                .forEachEntry((name, limit) ->
                        resources.withObjectProperty(REQUESTS).putIfAbsent(name, limit));
    }

    /// Without a limit of its own, a pod with resources would have no huge pages for its
    /// containers.
    private static void hugePagesToContainers(JsonNode spec, ObjectNode resources) {
        PodUsage.ofContainers(spec, LIMITS)
                .forEach((name, sum) -> {
                    if (name.startsWith(PodUsage.HUGE_PAGES)
                            && !resources.path(REQUESTS).has(name)) {
                        resources
                                .withObjectProperty(LIMITS)
                                .putIfAbsent(name, text(spec, name, sum));
                    }
                });
    }

    private static void requestsToContainers(JsonNode spec, ObjectNode resources) {
        PodUsage.ofContainers(spec, REQUESTS)
                .forEach((name, sum) -> {
                    if (QosClass.RESOURCES.contains(name)) {
                        resources
                                .withObjectProperty(REQUESTS)
                                .putIfAbsent(name, text(spec, name, sum));
                    }
                });
    }

    /// A requested resource that every container limits gets their sum, or the request if that is
    /// more.
    private static void limitsToContainers(JsonNode spec, ObjectNode resources) {
        PodUsage.ofContainers(spec, LIMITS)
                .forEach((name, sum) -> {
                    JsonNode request = resources.path(REQUESTS).path(name);
                    boolean allLimited =
                            ContainerView.all(spec)
                                    .allMatch(
                                            each -> each.json().at("/resources/limits").has(name));
                    if (allLimited && !request.isMissingNode() && PodUsage.isPodLevel(name)) {
                        resources
                                .withObjectProperty(LIMITS)
                                .putIfAbsent(
                                        name,
                                        Quantity.amount(request.asText()).orElse(sum).compareTo(sum)
                                                        > 0
                                                ? request
                                                : text(spec, name, sum));
                    }
                });
    }

    private static TextNode text(JsonNode spec, String name, BigDecimal sum) {
        return TextNode.valueOf(
                ResourceAmounts.text(sum, spec.path("containers").findPath(name).asText()));
    }
}
