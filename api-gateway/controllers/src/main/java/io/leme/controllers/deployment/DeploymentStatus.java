package io.leme.controllers.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.StatusEdits;
import io.leme.controllers.owner.Deadlines;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Builds the status of a Deployment during a sync.
final class DeploymentStatus {
    private static final String PROGRESSING = "Progressing";
    private static final String REPLICA_FAILURE = "ReplicaFailure";
    private static final String COMPLETE = "NewReplicaSetAvailable";
    private static final String TIMED_OUT = "ProgressDeadlineExceeded";
    private static final String PAUSED = "DeploymentPaused";

    private final KubeObject deployment;
    private final DeploymentSpec spec;
    private final Deadlines deadlines;
    private final Instant now;
    private final ObjectNode status;

    DeploymentStatus(KubeObject deployment, DeploymentSpec spec, Deadlines deadlines, Instant now) {
        this.deadlines = deadlines;
        this.deployment = deployment;
        this.spec = spec;
        this.now = now;
        this.status = deployment.copyOfStatus();
    }

    ObjectNode toJson() {
        return status;
    }

    /// A pause stops the progress deadline, and its end starts it anew.
    void notePause() {
        if (spec.paused() && !progress().reason().equals(TIMED_OUT)) {
            setProgress(ConditionStatus.UNKNOWN, PAUSED, "Deployment is paused");
        } else if (!spec.paused() && progress().reason().equals(PAUSED)) {
            setProgress(ConditionStatus.UNKNOWN, "DeploymentResumed", "Deployment is resumed");
        }
    }

    void noteFound(String set) {
        if (progress().reason().isEmpty()) {
            setProgress(
                    ConditionStatus.TRUE,
                    "FoundNewReplicaSet",
                    "Found new replica set \"" + set + "\"");
        }
    }

    void noteCreated(String set) {
        renewProgress("NewReplicaSetCreated", "Created new replica set \"" + set + "\"");
    }

    void noteCreationFailure(String reason, String message) {
        setProgress(ConditionStatus.FALSE, reason, message);
    }

    void noteHashCollision() {
        status.put("collisionCount", number("collisionCount") + 1);
    }

    /// Sums up the pods of the ReplicaSets, and sets the condition Available.
    void count(DeploymentRevisions revisions) {
        int available = revisions.sum(each -> each.count("availableReplicas"));
        status.put("observedGeneration", deployment.generation());
        StatusEdits.putCount(status, "replicas", revisions.sum(each -> each.count("replicas")));
        StatusEdits.putCount(
                status,
                "updatedReplicas",
                revisions.current().map(each -> each.count("replicas")).orElse(0));
        StatusEdits.putCount(
                status, "readyReplicas", revisions.sum(each -> each.count("readyReplicas")));
        StatusEdits.putCount(status, "availableReplicas", available);
        StatusEdits.putCount(
                status, "unavailableReplicas", revisions.sum(DeploymentRevision::size) - available);
        status.put("terminatingReplicas", revisions.sum(each -> each.count("terminatingReplicas")));
        boolean enough = available >= spec.minAvailable();
        set(
                "Available",
                ConditionStatus.of(enough).text(),
                enough ? "MinimumReplicasAvailable" : "MinimumReplicasUnavailable",
                "Deployment " + (enough ? "has" : "does not have") + " minimum availability.");
    }

    /// Whether the counted pods are exactly the wanted ones, and all available.
    boolean isComplete() {
        return Stream.of("replicas", "updatedReplicas", "availableReplicas")
                .allMatch(field -> number(field) == spec.replicas());
    }

    /// Sets the conditions Progressing and ReplicaFailure from the counts.
    void assess(DeploymentRevisions revisions) {
        String subject =
                revisions
                        .current()
                        .map(current -> "ReplicaSet \"" + current.name() + "\"")
                        .orElse("Deployment \"" + deployment.name() + "\"");
        if (spec.progressDeadline().isEmpty()) {
            Condition.remove(status, PROGRESSING);
        } else if (oldPods(status) > 0 || !progress().reason().equals(COMPLETE)) {
            // Pods that are added or replaced after a complete rollout don't start another.
            assessProgress(subject);
        }
        copyReplicaFailure(revisions);
    }

    /// When the rollout times out unless it makes progress; empty if none is under way.
    Optional<MonotonicTime> deadline() {
        if (Set.of(COMPLETE, TIMED_OUT, PAUSED).contains(progress().reason())) {
            return Optional.empty();
        }
        return ApiFields.time(progress().json().path("lastUpdateTime"))
                .map(updated -> deadlines.timeOf(deployment, updated))
                .flatMap(updated -> spec.progressDeadline().map(updated::plus));
    }

    private void assessProgress(String subject) {
        if (isComplete()) {
            setProgress(ConditionStatus.TRUE, COMPLETE, subject + " has successfully progressed.");
        } else if (hasProgressed()) {
            renewProgress("ReplicaSetUpdated", subject + " is progressing.");
        } else if (deadline().filter(deadlines::hasCome).isPresent()) {
            setProgress(ConditionStatus.FALSE, TIMED_OUT, subject + " has timed out progressing.");
        }
    }

    private boolean hasProgressed() {
        JsonNode before = deployment.status();
        return oldPods(status) < oldPods(before)
                || Stream.of("updatedReplicas", "readyReplicas", "availableReplicas")
                        .anyMatch(field -> number(field) > before.path(field).asInt());
    }

    private static int oldPods(JsonNode status) {
        return status.path("replicas").asInt() - status.path("updatedReplicas").asInt();
    }

    private void copyReplicaFailure(DeploymentRevisions revisions) {
        for (DeploymentRevision each : revisions.all().reversed()) {
            Condition failure = each.set().condition(REPLICA_FAILURE);
            if (failure.exists()) {
                String state = failure.json().path("status").asText();
                set(REPLICA_FAILURE, state, failure.reason(), failure.message());
                return;
            }
        }
        Condition.remove(status, REPLICA_FAILURE);
    }

    private Condition progress() {
        return Condition.find(status, PROGRESSING);
    }

    private void setProgress(ConditionStatus state, String reason, String message) {
        if (spec.progressDeadline().isPresent()) {
            set(PROGRESSING, state.text(), reason, message);
        }
    }

    /// Starts the progress deadline anew, even if the reason stays the same.
    private void renewProgress(String reason, String message) {
        if (spec.progressDeadline().isPresent()) {
            replace(PROGRESSING, ConditionStatus.TRUE.text(), reason, message);
        }
    }

    /// Leaves a condition alone while its status and reason stay the same.
    private void set(String type, String state, String reason, String message) {
        JsonNode before = Condition.find(status, type).json();
        if (!before.path("status").asText().equals(state)
                || !before.path("reason").asText().equals(reason)) {
            replace(type, state, reason, message);
        }
    }

    /// A changed condition moves to the end of the list, as in Kubernetes.
    private void replace(String type, String state, String reason, String message) {
        JsonNode before = Condition.find(status, type).json();
        String time = KubernetesTime.seconds(now);
        String since =
                before.path("status").asText().equals(state)
                        ? before.path("lastTransitionTime").asText(time)
                        : time;
        Condition.remove(status, type);
        status.withArrayProperty("conditions")
                .add(
                        Condition.of(type, true, reason, message)
                                .put("status", state)
                                .put("lastUpdateTime", time)
                                .put("lastTransitionTime", since));
    }

    private int number(String field) {
        return status.path(field).asInt();
    }
}
