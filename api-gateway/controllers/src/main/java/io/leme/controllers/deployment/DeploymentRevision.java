package io.leme.controllers.deployment;

import io.leme.machinery.apiclient.KubeObject;
import java.util.Comparator;
import java.util.OptionalLong;

/// A ReplicaSet of a Deployment.
record DeploymentRevision(KubeObject set) {
    static final Comparator<DeploymentRevision> OLDEST_FIRST =
            Comparator.comparing((DeploymentRevision revision) -> revision.set.created())
                    .thenComparingLong(DeploymentRevision::number)
                    .thenComparing(DeploymentRevision::name);

    String name() {
        return set.name();
    }

    /// Zero if the ReplicaSet has none.
    long number() {
        return annotatedNumber(RevisionAnnotations.REVISION).orElse(0);
    }

    /// The number of pods that the spec asks for.
    int size() {
        return set.spec().path("replicas").asInt();
    }

    boolean isActive() {
        return size() > 0;
    }

    /// At most the size, because the status may still count pods that are about to be deleted.
    int available() {
        return Math.min(size(), count("availableReplicas"));
    }

    /// A field of the status.
    int count(String field) {
        return set.status().path(field).asInt();
    }

    /// Whether the ReplicaSet has no active pods and is not about to create any.
    boolean isScaledToZero() {
        return size() == 0
                && count("replicas") == 0
                && set.status().path("observedGeneration").asLong() >= set.generation();
    }

    /// Whether the ReplicaSet is also known to have no terminating pods.
    boolean hasStopped() {
        return isScaledToZero() && set.status().path("terminatingReplicas").asInt(-1) == 0;
    }

    /// Empty if the annotation is absent or no such number.
    OptionalLong annotatedNumber(String annotation) {
        try {
            long number = Long.parseLong(set.annotation(annotation).orElse("-1"));
            return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
        } catch (NumberFormatException _) {
            return OptionalLong.empty();
        }
    }
}
