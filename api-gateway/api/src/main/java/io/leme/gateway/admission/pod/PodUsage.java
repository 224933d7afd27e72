package io.leme.gateway.admission.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.placement.ContainerAmounts;
import io.leme.machinery.view.ContainerView;
import io.leme.machinery.view.PodView;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The quota usage of a pod: the pod itself, and its requests and limits, until it has ended. These
/// are the amounts of the pod as a whole where it has them, else those of its containers.
public final class PodUsage {
    /// Requests of these resources count under their plain name too.
    private static final Set<String> NATIVE = Set.of("cpu", "memory", "ephemeral-storage");

    /// Followed by the size of a page.
    public static final String HUGE_PAGES = "hugepages-";

    /// If a quota limits these, each container has to specify them.
    private static final Set<String> MUST_BE_SPECIFIED =
            Set.of(
                    "cpu",
                    "memory",
                    "requests.cpu",
                    "requests.memory",
                    "limits.cpu",
                    "limits.memory");

    private PodUsage() {}

    /// Whether a pod as a whole can have an amount of this resource.
    public static boolean isPodLevel(String resource) {
        return QosClass.RESOURCES.contains(resource) || resource.startsWith(HUGE_PAGES);
    }

    /// Whether a deleted pod is long past its grace period, as on a lost node. It no longer blocks
    /// the pod that replaces it.
    public static boolean isOverdue(ObjectNode pod, Instant now) {
        ObjectMeta meta = ObjectMeta.of(pod);
        long grace = meta.metadata().path("deletionGracePeriodSeconds").asLong(0);
        return meta.deletionTimestamp()
                .filter(end -> Duration.between(end, now).compareTo(Duration.ofSeconds(grace)) > 0)
                .isPresent();
    }

    public static Map<String, BigDecimal> of(JsonNode pod) {
        Map<String, BigDecimal> usage = new TreeMap<>();
        if (new PodView(pod).isTerminal()) {
            return usage;
        }
        usage.put("pods", BigDecimal.ONE);
        total(pod, "requests")
                .forEach((name, amount) -> {
                    usage.put("requests." + name, amount);
                    if (NATIVE.contains(name) || name.startsWith(HUGE_PAGES)) {
                        usage.put(name, amount);
                    }
                });
        total(pod, "limits").forEach((name, amount) -> usage.put("limits." + name, amount));
        return usage;
    }

    private static Map<String, BigDecimal> total(JsonNode pod, String field) {
        JsonNode spec = pod.path("spec");
        Map<String, BigDecimal> most = held(pod, field);
        most.putAll(ofPodLevel(spec, field));
        Map<String, BigDecimal> overhead = ResourceAmounts.all(spec.path("overhead"));
        if (field.equals("limits")) {
            overhead.keySet()
                    .removeIf(name -> most.getOrDefault(name, BigDecimal.ZERO).signum() == 0);
        }
        Map<String, BigDecimal> total = ResourceAmounts.merged(most, overhead, BigDecimal::add);
        // Nothing validates the amounts in a status, and a negative one would make room for other
        // pods.
        total.replaceAll((_, amount) -> amount.max(BigDecimal.ZERO));
        return total;
    }

    /// As [#ofContainers], but a container that is being resized counts with the larger of its old
    /// and new amounts, and with the old ones if its node can't give it the new ones.
    private static Map<String, BigDecimal> held(JsonNode pod, String field) {
        Map<JsonNode, JsonNode> statuses = new HashMap<>();
        for (String list : List.of("containerStatuses", "initContainerStatuses")) {
            pod.path("status").path(list).forEach(each -> statuses.put(each.path("name"), each));
        }
        for (JsonNode container : pod.at("/spec/initContainers")) {
            if (!new ContainerView(container).isSidecar()) {
                statuses.remove(container.path("name"));
            }
        }
        boolean infeasible =
                pod.at("/status/conditions").valueStream().anyMatch(PodUsage::isInfeasible);
        return ContainerAmounts.peak(
                pod.path("spec"),
                container -> {
                    JsonNode status = statuses.get(container.path("name"));
                    if (status == null || !status.has("resources")) {
                        return amounts(container, field);
                    }
                    Map<String, BigDecimal> given = given(status, field);
                    return infeasible
                            ? given
                            : ResourceAmounts.merged(
                                    given, amounts(container, field), BigDecimal::max);
                });
    }

    private static boolean isInfeasible(JsonNode condition) {
        return condition.path("type").asText("").equals("PodResizePending")
                && condition.path("reason").asText("").equals("Infeasible");
    }

    /// A pod as it is if its node grants the resize. An earlier refusal by the node says nothing
    /// about new amounts.
    public static ObjectNode withResizeGranted(ObjectNode pod) {
        ObjectNode granted = pod.deepCopy();
        if (granted.at("/status/conditions") instanceof ArrayNode conditions) {
            conditions.removeIf(PodUsage::isInfeasible);
        }
        return granted;
    }

    /// The resources that the node has given to a container.
    private static Map<String, BigDecimal> given(JsonNode status, String field) {
        Map<String, BigDecimal> allocated =
                field.equals("requests")
                        ? ResourceAmounts.all(status.path("allocatedResources"))
                        : Map.of();
        return ResourceAmounts.merged(amounts(status, field), allocated, BigDecimal::max);
    }

    private static Map<String, BigDecimal> amounts(JsonNode owner, String field) {
        return ResourceAmounts.all(owner.path("resources").path(field));
    }

    /// The requests or limits of the pod as a whole.
    public static Map<String, BigDecimal> ofPodLevel(JsonNode spec, String field) {
        Map<String, BigDecimal> amounts = amounts(spec, field);
        amounts.keySet().removeIf(name -> !isPodLevel(name));
        return amounts;
    }

    /// The most that the containers of a pod need at a time.
    ///
    /// @param field `requests` or `limits`
    public static Map<String, BigDecimal> ofContainers(JsonNode spec, String field) {
        return ContainerAmounts.peak(spec, container -> amounts(container, field));
    }

    /// The resources that a quota limits and containers do not specify, each with the names of
    /// those containers. In a pod with resources of its own, containers need none.
    ///
    /// @param limited names that the quota limits
    public static List<String> unspecified(JsonNode spec, Set<String> limited) {
        if (!ofPodLevel(spec, "requests").isEmpty() || !ofPodLevel(spec, "limits").isEmpty()) {
            return List.of();
        }
        List<String> unspecified = new ArrayList<>();
        for (String name : new TreeSet<>(limited)) {
            if (!MUST_BE_SPECIFIED.contains(name)) {
                continue;
            }
            Set<String> containers = new TreeSet<>();
            for (JsonNode container : PodAdmission.containers(spec)) {
                if (!specifies(container, name)) {
                    containers.add(container.path("name").asText(""));
                }
            }
            if (!containers.isEmpty()) {
                unspecified.add(name + " for: " + String.join(",", containers));
            }
        }
        return unspecified;
    }

    private static boolean specifies(JsonNode container, String name) {
        String field = name.startsWith("limits.") ? "limits" : "requests";
        String resource = name.substring(name.indexOf('.') + 1);
        return container.path("resources").path(field).has(resource);
    }
}
