package io.leme.simulation.controller.job;

import io.leme.machinery.apiclient.KubeObject;
import java.util.Optional;
import java.util.stream.Stream;

/// The states of a Job that several controllers tell apart.
public final class Jobs {
    public static final String COMPLETE = "Complete";
    public static final String FAILED = "Failed";

    private static final String BUILT_IN_CONTROLLER = "kubernetes.io/job-controller";

    private Jobs() {}

    /// [#COMPLETE] or [#FAILED]; empty while the job has not finished.
    public static Optional<String> finalCondition(KubeObject job) {
        return Stream.of(COMPLETE, FAILED).filter(type -> job.condition(type).isTrue()).findFirst();
    }

    public static boolean isFinished(KubeObject job) {
        return finalCondition(job).isPresent();
    }

    static boolean isManagedByOther(KubeObject job) {
        return !job.spec()
                .path("managedBy")
                .asText(BUILT_IN_CONTROLLER)
                .equals(BUILT_IN_CONTROLLER);
    }
}
