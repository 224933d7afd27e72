package io.leme.gateway.controller.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.apiclient.KubeObject;
import io.leme.gateway.meta.KubernetesTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The pods whose eviction a budget has granted, and whose deletion has not been seen.
///
/// @param pending the time of each eviction that may still take effect, by the name of its pod
/// @param notDeleted the pods whose eviction is too long ago for that
record DisruptedPods(Map<String, Instant> pending, List<KubeObject> notDeleted) {
    private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

    static DisruptedPods of(KubeObject budget, List<KubeObject> pods, Instant now) {
        JsonNode granted = budget.status().path("disruptedPods");
        Map<String, Instant> pending = new TreeMap<>();
        List<KubeObject> notDeleted = new ArrayList<>();
        for (KubeObject pod : pods) {
            if (granted.has(pod.name()) && !pod.isTerminating()) {
                KubernetesTime.parse(granted.get(pod.name()).asText())
                        .filter(evicted -> evicted.plus(DELETION_TIMEOUT).isAfter(now))
                        .ifPresentOrElse(
                                evicted -> pending.put(pod.name(), evicted),
                                () -> notDeleted.add(pod));
            }
        }
        return new DisruptedPods(pending, notDeleted);
    }

    Optional<Instant> nextExpiry() {
        return pending.values().stream()
                .min(Comparator.naturalOrder())
                .map(evicted -> evicted.plus(DELETION_TIMEOUT));
    }
}
