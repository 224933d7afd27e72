package io.leme.controllers.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.owner.CountOrPercent;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.view.Condition;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Computes the status of a PodDisruptionBudget.
final class BudgetStatus {
    private BudgetStatus() {}

    /// Whether the budget is relative to the replicas of its pods' workloads.
    static boolean needsScale(KubeObject budget) {
        return budget.spec().has("maxUnavailable")
                || budget.spec().path("minAvailable").isTextual();
    }

    static ObjectNode of(
            KubeObject budget,
            List<KubeObject> pods,
            int expected,
            DisruptedPods disrupted,
            Instant now) {
        long healthy =
                pods.stream()
                        .filter(pod -> !pod.isTerminating() && pod.asPod().isReady())
                        .filter(pod -> !disrupted.pending().containsKey(pod.name()))
                        .count();
        int desired = desiredHealthy(budget.spec(), expected);
        long allowed = expected == 0 ? 0 : Math.max(0, healthy - desired);
        ObjectNode status =
                budget.copyOfStatus()
                        .put("observedGeneration", budget.generation())
                        .put("disruptionsAllowed", allowed)
                        .put("currentHealthy", healthy)
                        .put("desiredHealthy", desired)
                        .put("expectedPods", expected);
        status.remove("disruptedPods");
        for (Map.Entry<String, Instant> eviction : disrupted.pending().entrySet()) {
            status.withObjectProperty("disruptedPods")
                    .put(eviction.getKey(), KubernetesTime.seconds(eviction.getValue()));
        }
        return withCondition(status, allowed > 0 ? "SufficientPods" : "InsufficientPods", "", now);
    }

    /// The last status, but without allowed disruptions.
    static ObjectNode failed(KubeObject budget, String message, Instant now) {
        return withCondition(
                budget.copyOfStatus().put("disruptionsAllowed", 0), "SyncFailed", message, now);
    }

    private static int desiredHealthy(JsonNode spec, int expected) {
        if (!spec.has("maxUnavailable")) {
            return CountOrPercent.resolve(spec.path("minAvailable"), expected, RoundingMode.UP);
        }
        int unavailable =
                CountOrPercent.resolve(spec.get("maxUnavailable"), expected, RoundingMode.UP);
        return Math.max(0, expected - unavailable);
    }

    private static ObjectNode withCondition(
            ObjectNode status, String reason, String message, Instant now) {
        boolean allowed = status.path("disruptionsAllowed").asInt() > 0;
        // A `metav1.Condition` has the field `message` even if it is empty.
        ObjectNode condition =
                Condition.of("DisruptionAllowed", allowed, reason, "").put("message", message);
        JsonFields.copy(status, condition, "observedGeneration");
        Condition.set(status, condition, now);
        return status;
    }

    /// The pods whose eviction a budget has granted, and whose deletion has not been seen.
    ///
    /// @param pending the time of each eviction that may still take effect, by the name of its pod
    /// @param notDeleted the pods that still exist two minutes after their eviction was granted
    record DisruptedPods(Map<String, Instant> pending, List<KubeObject> notDeleted) {
        /// @param deleted the names of the evicted pods that are known to be gone
        /// @param mayFollow whether the deletion of a pod may still follow
        static DisruptedPods of(
                KubeObject budget,
                List<KubeObject> pods,
                Set<String> deleted,
                Predicate<KubeObject> mayFollow) {
            JsonNode granted = budget.status().path("disruptedPods");
            Map<String, Instant> pending = new TreeMap<>();
            List<KubeObject> notDeleted = new ArrayList<>();
            for (KubeObject pod : pods) {
                if (!granted.has(pod.name())
                        || pod.isTerminating()
                        || deleted.contains(pod.name())) {
                    continue;
                }
                Instant evicted = ApiFields.time(granted.get(pod.name())).orElse(Instant.EPOCH);
                if (mayFollow.test(pod)) {
                    pending.put(pod.name(), evicted);
                } else {
                    notDeleted.add(pod);
                }
            }
            return new DisruptedPods(pending, notDeleted);
        }
    }
}
