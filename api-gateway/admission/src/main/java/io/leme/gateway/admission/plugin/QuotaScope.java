package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.QosClass;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.TextList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A scope of a quota. A quota with scopes applies only to the pods or volume claims that match all
/// of them.
///
/// @param name of the scope
/// @param operator `Exists`, `DoesNotExist`, `In` or `NotIn`
/// @param values for `In` and `NotIn`
public record QuotaScope(String name, String operator, List<String> values) {
    public static final List<String> NAMES =
            List.of(
                    "BestEffort",
                    "CrossNamespacePodAffinity",
                    "NotBestEffort",
                    "NotTerminating",
                    "PriorityClass",
                    "Terminating",
                    "VolumeAttributesClass");

    /// Whether the quota applies to the object.
    ///
    /// @param spec of the quota
    static boolean matches(JsonNode spec, GroupResource resource, JsonNode object) {
        return of(spec).stream().allMatch(each -> each.matches(resource, object));
    }

    /// @param spec of a quota
    static List<QuotaScope> of(JsonNode spec) {
        List<QuotaScope> scopes = new ArrayList<>();
        for (JsonNode each : spec.path("scopes")) {
            scopes.add(new QuotaScope(each.asText(""), "Exists", List.of()));
        }
        for (JsonNode each : spec.path("scopeSelector").path("matchExpressions")) {
            scopes.add(
                    new QuotaScope(
                            each.path("scopeName").asText(""),
                            each.path("operator").asText(""),
                            TextList.of(each.path("values"))));
        }
        return scopes;
    }

    boolean matches(GroupResource resource, JsonNode object) {
        return resource.equals(PodAdmission.PODS)
                ? matchesPod(object)
                : resource.equals(ResourceUsage.CLAIMS) && matchesClaim(object);
    }

    /// As Go prints it.
    @Override
    public String toString() {
        return "{%s %s [%s]}".formatted(name, operator, String.join(" ", values));
    }

    /// A claim whose volume is being modified counts for its old and its new class.
    private boolean matchesClaim(JsonNode claim) {
        List<String> classes =
                Stream.of(
                                "/spec/volumeAttributesClassName",
                                "/status/currentVolumeAttributesClassName",
                                "/status/modifyVolumeStatus/targetVolumeAttributesClassName")
                        .map(field -> claim.at(field).asText(""))
                        .filter(each -> !each.isEmpty())
                        .toList();
        return name.equals("VolumeAttributesClass")
                && (classes.isEmpty()
                        ? matchesClass("")
                        : classes.stream().anyMatch(this::matchesClass));
    }

    /// With empty resources of its own, a pod is `BestEffort` whatever its containers request.
    /// Unlike in Kubernetes, it then counts for both scopes.
    private boolean matchesPod(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        JsonNode deadline = spec.path("activeDeadlineSeconds");
        return switch (name) {
            case "Terminating" -> deadline.isNumber() && deadline.asLong() >= 0;
            case "NotTerminating" -> !deadline.isNumber();
            case "BestEffort" -> QosClass.of(spec) == QosClass.BEST_EFFORT;
            case "NotBestEffort" ->
                    QosClass.of(spec) != QosClass.BEST_EFFORT
                            || QosClass.ofContainers(spec) != QosClass.BEST_EFFORT;
            case "PriorityClass" -> matchesClass(spec.path("priorityClassName").asText(""));
            case "CrossNamespacePodAffinity" -> hasCrossNamespaceAffinity(spec.path("affinity"));
            default -> false;
        };
    }

    private boolean matchesClass(String className) {
        return switch (operator) {
            case "Exists" -> !className.isEmpty();
            case "DoesNotExist" -> className.isEmpty();
            case "In" -> !className.isEmpty() && values.contains(className);
            case "NotIn" -> className.isEmpty() || !values.contains(className);
            default -> false;
        };
    }

    /// Whether the affinity of the pod refers to pods of other namespaces.
    private static boolean hasCrossNamespaceAffinity(JsonNode affinity) {
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            List<JsonNode> found = new ArrayList<>();
            affinity.path(kind)
                    .path("requiredDuringSchedulingIgnoredDuringExecution")
                    .forEach(found::add);
            affinity.path(kind)
                    .path("preferredDuringSchedulingIgnoredDuringExecution")
                    .forEach(each -> found.add(each.path("podAffinityTerm")));
            if (found.stream()
                    .anyMatch(term ->
                            !term.path("namespaces").isEmpty() || term.has("namespaceSelector"))) {
                return true;
            }
        }
        return false;
    }
}
