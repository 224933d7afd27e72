package io.leme.controllers.autoscaling;

/// The limit that keeps a target from its recommended size, in the words of the condition
/// ScalingLimited.
enum ScalingLimit {
    NONE("DesiredWithinRange", "the desired count is within the acceptable range"),
    MINIMUM("TooFewReplicas", "the desired replica count is less than the minimum replica count"),
    MAXIMUM("TooManyReplicas", "the desired replica count is more than the maximum replica count"),
    UP_RATE(
            "ScaleUpLimit",
            "the desired replica count is increasing faster than the maximum scale rate"),
    DOWN_RATE(
            "ScaleDownLimit",
            "the desired replica count is decreasing faster than the maximum scale rate");

    private final String reason;
    private final String message;

    ScalingLimit(String reason, String message) {
        this.reason = reason;
        this.message = message;
    }

    String reason() {
        return reason;
    }

    String message() {
        return message;
    }
}
