package io.leme.machinery.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.KubernetesTime;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// A pod, or a pod template.
public record PodView(JsonNode tree) {
    /// The annotation and the label that hold the index of a pod in an indexed Job.
    public static final String COMPLETION_INDEX = "batch.kubernetes.io/job-completion-index";

    public JsonNode spec() {
        return tree.path("spec");
    }

    public JsonNode status() {
        return tree.path("status");
    }

    /// Empty while the pod is not scheduled.
    public String nodeName() {
        return spec().path("nodeName").asText("");
    }

    public boolean isScheduled() {
        return !nodeName().isEmpty();
    }

    public String serviceAccountName() {
        return spec().path("serviceAccountName").asText("");
    }

    public JsonNode volumes() {
        return spec().path("volumes");
    }

    /// The claim behind one of the [#volumes]. That of an ephemeral volume is named after the pod
    /// and the volume.
    public Optional<String> claimName(JsonNode volume) {
        String name =
                volume.hasNonNull("ephemeral")
                        ? tree.at("/metadata/name").asText("")
                                + "-"
                                + volume.path("name").asText("")
                        : volume.path("persistentVolumeClaim").path("claimName").asText("");
        return name.isEmpty() ? Optional.empty() : Optional.of(name);
    }

    public Stream<String> claimNames() {
        return volumes().valueStream().flatMap(volume -> claimName(volume).stream()).distinct();
    }

    public boolean is(PodPhase phase) {
        return phase.is(status().path("phase"));
    }

    /// Whether the pod has succeeded or failed.
    public boolean isTerminal() {
        JsonNode phase = status().path("phase");
        return PodPhase.SUCCEEDED.is(phase) || PodPhase.FAILED.is(phase);
    }

    /// Whether the pod is neither terminal nor being deleted.
    public boolean isActive() {
        return !tree.path("metadata").has("deletionTimestamp") && !isTerminal();
    }

    /// Those of the init containers, then those of the containers.
    public Stream<JsonNode> containerStatuses() {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> status().path(list).valueStream());
    }

    public Optional<Instant> startTime() {
        return KubernetesTime.parse(status().path("startTime").asText(""));
    }

    public Condition ready() {
        return Condition.find(status(), "Ready");
    }

    public boolean isReady() {
        return ready().isTrue();
    }
}
