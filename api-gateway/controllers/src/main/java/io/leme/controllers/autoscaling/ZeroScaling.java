package io.leme.controllers.autoscaling;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;

/// How a release distinguishes a target that its autoscaler has scaled to zero from one that a user
/// has stopped.
enum ZeroScaling {
    /// A target without replicas has always been stopped.
    NEVER,
    /// Before 1.36, it has been stopped unless `minReplicas` is zero.
    BY_MINIMUM,
    /// The condition `ScaledToZero` says which it is.
    BY_CONDITION;

    static final String CONDITION = "ScaledToZero";
    private static final int FIRST_MINOR_WITH_CONDITION = 36;

    static ZeroScaling of(Features features) {
        if (features.release().minor() < FIRST_MINOR_WITH_CONDITION) {
            return BY_MINIMUM;
        }
        return features.enabled(FeatureGate.HPA_SCALE_TO_ZERO) ? BY_CONDITION : NEVER;
    }

    /// Whether the autoscaler may start a target that has no replicas.
    boolean resumes(KubeObject autoscaler) {
        boolean mayBeZero = ScalingBehavior.of(autoscaler.spec()).minReplicas() == 0;
        return switch (this) {
            case NEVER -> false;
            case BY_MINIMUM -> mayBeZero;
            case BY_CONDITION ->
                    autoscaler.condition(CONDITION).isTrue()
                            && (!mayBeZero || needsNoPods(autoscaler));
        };
    }

    private static boolean needsNoPods(KubeObject autoscaler) {
        return autoscaler
                .spec()
                .path("metrics")
                .valueStream()
                .anyMatch(metric -> metric.has("object") || metric.has("external"));
    }
}
