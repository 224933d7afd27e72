package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.placement.ContainerAmounts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The quota usage of a pod: the pod itself, and the requests and limits of its containers, until
/// it has ended.
public final class PodUsage {
    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    /// Requests of these resources count under their plain name too.
    private static final Set<String> NATIVE = Set.of("cpu", "memory", "ephemeral-storage");

    private static final String HUGE_PAGES = "hugepages-";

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

    static Map<String, BigDecimal> of(JsonNode pod) {
        Map<String, BigDecimal> usage = new TreeMap<>();
        if (ENDED.contains(pod.path("status").path("phase").asText(""))) {
            return usage;
        }
        usage.put("pods", BigDecimal.ONE);
        total(pod.path("spec"), "requests")
                .forEach((name, amount) -> {
                    usage.put("requests." + name, amount);
                    if (NATIVE.contains(name) || name.startsWith(HUGE_PAGES)) {
                        usage.put(name, amount);
                    }
                });
        total(pod.path("spec"), "limits")
                .forEach((name, amount) -> usage.put("limits." + name, amount));
        return usage;
    }

    private static Map<String, BigDecimal> total(JsonNode spec, String field) {
        Map<String, BigDecimal> most = ofContainers(spec, field);
        Map<String, BigDecimal> overhead = ResourceAmounts.all(spec.path("overhead"));
        if (field.equals("limits")) {
            overhead.keySet().retainAll(most.keySet());
        }
        return ResourceAmounts.merged(most, overhead, BigDecimal::add);
    }

    /// The most that the containers of a pod need at a time.
    ///
    /// @param field `requests` or `limits`
    public static Map<String, BigDecimal> ofContainers(JsonNode spec, String field) {
        return ContainerAmounts.peak(
                spec, container -> ResourceAmounts.all(container.path("resources").path(field)));
    }

    /// The resources that a quota limits and containers do not specify, each with the names of
    /// those containers.
    ///
    /// @param limited names that the quota limits
    static List<String> unspecified(JsonNode spec, Set<String> limited) {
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
