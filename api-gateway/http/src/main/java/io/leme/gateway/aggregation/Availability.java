package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.time.Instant;

/// The condition `Available` of an `APIService`, with the reasons and texts of kube-aggregator.
///
/// @param message for people
record Availability(boolean available, String reason, String message) {
    static final Availability PASSED = new Availability(true, "Passed", "all checks passed");
    static final Availability NOT_CHECKED =
            missing("NotChecked", "the server has not been asked yet");

    /// Only simulated pods stand behind the service. Kubernetes has no such reason.
    static final Availability SIMULATED =
            new Availability(
                    true,
                    "Simulated",
                    "only simulated pods stand behind the service, so it counts as available"
                            + " without a check (see --strict-simulation)");

    private static final String TYPE = "Available";

    static Availability missing(String reason, String message) {
        return new Availability(false, reason, message);
    }

    /// Sets the condition in an `APIService`.
    void writeTo(ObjectNode api, Instant now) {
        ArrayNode conditions = api.withObjectProperty("status").withArrayProperty("conditions");
        ConditionStatus status = ConditionStatus.of(available);
        ObjectNode own = null;
        for (JsonNode each : conditions) {
            if (each instanceof ObjectNode condition
                    && condition.path("type").asText("").equals(TYPE)) {
                own = condition;
            }
        }
        if (own == null) {
            own = conditions.addObject().put("type", TYPE);
        }
        if (!new Condition(own).is(status)) {
            own.put("lastTransitionTime", KubernetesTime.seconds(now));
        }
        own.put("status", status.text()).put("reason", reason).put("message", message);
    }
}
