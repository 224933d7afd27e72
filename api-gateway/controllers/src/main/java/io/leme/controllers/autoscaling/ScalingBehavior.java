package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.clock.MonotonicTime;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// The bounds and rules by which a recommendation becomes the size of the target.
///
/// @param explicit whether the autoscaler has a `behavior`. Without one, Kubernetes follows older
///   rules: the highest recent recommendation counts, and each step may double the size.
record ScalingBehavior(
        int minReplicas, int maxReplicas, boolean explicit, ScalingRules up, ScalingRules down) {
    /// The size to which a small target may always grow without a `behavior`.
    private static final int FIRST_STEP_REPLICAS = 4;

    /// A size, and the limit that has determined it.
    record Limited(int replicas, ScalingLimit by) {}

    static ScalingBehavior of(JsonNode spec) {
        JsonNode behavior = spec.path("behavior");
        return new ScalingBehavior(
                spec.path("minReplicas").asInt(1),
                spec.path("maxReplicas").asInt(),
                behavior.isObject(),
                ScalingRules.up(behavior),
                ScalingRules.down(behavior));
    }

    boolean allows(int replicas) {
        return minReplicas <= replicas && replicas <= maxReplicas;
    }

    /// @param ratio of usage to its target
    boolean tolerates(double ratio) {
        return 1 - down.tolerance() <= ratio && ratio <= 1 + up.tolerance();
    }

    /// Applies the stabilization windows: scales up at most to the lowest recent recommendation,
    /// and down at most to the highest. Without a `behavior`, the highest always counts.
    int stabilize(int current, ScalingHistory history, MonotonicTime now) {
        int highest = history.recommendations(down.window(), now).max().orElseThrow();
        int lowest = history.recommendations(up.window(), now).min().orElseThrow();
        return explicit ? Math.clamp(current, lowest, highest) : highest;
    }

    /// @param current within the bounds
    Limited limit(int current, int wanted, ScalingHistory history, MonotonicTime now) {
        long ceiling =
                explicit
                        ? current + up.allowedStep(current, history, now)
                        : Math.max(2L * current, FIRST_STEP_REPLICAS);
        long floor = explicit ? current - down.allowedStep(current, history, now) : 0;
        if (wanted > Math.min(ceiling, maxReplicas)) {
            return ceiling < maxReplicas
                    ? new Limited((int) ceiling, ScalingLimit.UP_RATE)
                    : new Limited(maxReplicas, ScalingLimit.MAXIMUM);
        }
        if (wanted < Math.max(floor, minReplicas)) {
            return floor > minReplicas
                    ? new Limited((int) floor, ScalingLimit.DOWN_RATE)
                    : new Limited(minReplicas, ScalingLimit.MINIMUM);
        }
        return new Limited(wanted, ScalingLimit.NONE);
    }

    /// The next end of a window or a policy period.
    Optional<MonotonicTime> nextChange(ScalingHistory history, MonotonicTime now) {
        return Stream.concat(up.changes(history, now), down.changes(history, now))
                .min(Comparator.naturalOrder());
    }
}
