package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.node.ObjectNode;

/// The result of one metric of an autoscaler.
sealed interface MetricOutcome {
    /// @param metric how messages name the metric
    /// @param status its entry in `currentMetrics`
    record Proposal(int replicas, String metric, ObjectNode status) implements MetricOutcome {}

    /// @param reason of the event and the condition
    /// @param subject what could not be read, such as `cpu resource metric value`
    record Failure(String reason, String subject, String message) implements MetricOutcome {}
}
