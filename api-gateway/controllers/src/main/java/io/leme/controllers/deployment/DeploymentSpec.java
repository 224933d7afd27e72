package io.leme.controllers.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.owner.CountOrPercent;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.UpdateStrategy;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Optional;

/// The spec of a Deployment, with its percentages resolved.
///
/// @param maxSurge zero for the strategy Recreate, like `maxUnavailable`
/// @param progressDeadline empty if there is none
record DeploymentSpec(
        int replicas,
        boolean recreates,
        int maxSurge,
        int maxUnavailable,
        boolean paused,
        int historyLimit,
        Optional<Duration> progressDeadline) {
    static DeploymentSpec of(KubeObject deployment) {
        JsonNode spec = deployment.spec();
        int replicas = spec.path("replicas").asInt();
        boolean recreates = UpdateStrategy.RECREATE.is(spec.path("strategy").path("type"));
        JsonNode rolling = spec.path("strategy").path("rollingUpdate");
        int surge = CountOrPercent.resolve(rolling.path("maxSurge"), replicas, RoundingMode.UP);
        int unavailable =
                CountOrPercent.resolve(rolling.path("maxUnavailable"), replicas, RoundingMode.DOWN);
        if (!recreates && surge == 0 && unavailable == 0) {
            // Rounding must not leave a rollout without room to proceed.
            unavailable = 1;
        }
        int deadlineSeconds = spec.path("progressDeadlineSeconds").asInt(Integer.MAX_VALUE);
        return new DeploymentSpec(
                replicas,
                recreates,
                Math.min(surge, Integer.MAX_VALUE - replicas),
                Math.min(unavailable, replicas),
                spec.path("paused").asBoolean(),
                spec.path("revisionHistoryLimit").asInt(Integer.MAX_VALUE),
                deadlineSeconds == Integer.MAX_VALUE
                        ? Optional.empty()
                        : Optional.of(Duration.ofSeconds(deadlineSeconds)));
    }

    int maxReplicas() {
        return replicas + maxSurge;
    }

    int minAvailable() {
        return replicas - maxUnavailable;
    }
}
