package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.view.Condition;
import java.time.Instant;

/// The condition `Available` of an `APIService`, with the reasons and texts of kube-aggregator.
///
/// @param message human-readable
record Availability(boolean available, String reason, String message) {
    static final Availability PASSED = new Availability(true, "Passed", "all checks passed");
    static final Availability NOT_CHECKED =
            missing("NotChecked", "the server has not been asked yet");

    /// The service has only simulated pods. Kubernetes has no such reason.
    static final Availability SIMULATED =
            new Availability(
                    true,
                    "Simulated",
                    "only simulated pods are behind the service, so it counts as available"
                            + " without a check (see --strict-simulation)");

    static Availability missing(String reason, String message) {
        return new Availability(false, reason, message);
    }

    /// Sets the condition in an `APIService`.
    void writeTo(ObjectNode api, Instant now) {
        Condition.set(
                api.withObjectProperty("status"),
                Condition.of("Available", available, reason, message),
                now);
    }
}
