package io.leme.gateway.controller.autoscaling;

/// A size for the target of an autoscaler.
///
/// @param reason for the event, if the size is another than the present one
record ScaleDecision(int replicas, String reason) {}
