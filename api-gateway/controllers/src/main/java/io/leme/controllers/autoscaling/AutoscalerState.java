package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.selector.LabelSelector;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The state of an autoscaler between its evaluations.
///
/// Threads: any may call [#selects]; the rest belongs to the sync of the autoscaler.
final class AutoscalerState {
    /// Unscaled, because the metrics of real pods change in real time.
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final String uid;
    private final JsonNode targetReference;
    private volatile Optional<LabelSelector> selector = Optional.empty();
    private @Nullable ScalingHistory history;
    private JsonNode evaluatedSpec = MissingNode.getInstance();
    private MonotonicTime intervalEnd = MonotonicTime.LONG_AGO;
    private Optional<MonotonicTime> nextChange = Optional.empty();

    AutoscalerState(KubeObject autoscaler) {
        this.uid = autoscaler.uid();
        this.targetReference = autoscaler.spec().path("scaleTargetRef");
    }

    /// False also if the autoscaler has another target now, to which the history does not apply.
    boolean isOf(KubeObject autoscaler) {
        return uid.equals(autoscaler.uid())
                && targetReference.equals(autoscaler.spec().path("scaleTargetRef"));
    }

    void follow(Optional<LabelSelector> targetSelector) {
        selector = targetSelector;
    }

    boolean selects(KubeObject pod) {
        return selector.filter(pod::matches).isPresent();
    }

    ScalingHistory history(ScaleTarget target) {
        if (history == null) {
            history = new ScalingHistory(target.replicas());
        }
        return history;
    }

    /// Whether an evaluation must take place whatever the state of the pods.
    boolean isDue(KubeObject autoscaler, MonotonicTime now, MonotonicTime unscaled) {
        return !evaluatedSpec.equals(autoscaler.spec())
                || !intervalEnd.isAfter(unscaled)
                || nextChange.filter(at -> !at.isAfter(now)).isPresent();
    }

    void evaluated(
            KubeObject autoscaler, MonotonicTime unscaled, Optional<MonotonicTime> changeAt) {
        evaluatedSpec = autoscaler.spec();
        intervalEnd = unscaled.plus(INTERVAL);
        nextChange = changeAt;
    }

    Duration untilInterval(MonotonicTime unscaled) {
        return unscaled.until(intervalEnd);
    }

    /// The time at which the same metrics may lead to another size.
    Optional<MonotonicTime> nextChange() {
        return nextChange;
    }
}
