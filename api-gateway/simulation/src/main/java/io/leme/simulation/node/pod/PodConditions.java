package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.PodPhase;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the conditions of a pod that a kubelet owns, and leaves the others as they are.
record PodConditions(KubeObject pod, PodStep step) {

    void set(String type, boolean holds, String reason, String message) {
        ObjectNode condition = Condition.of(type, holds, reason, message).putNull("lastProbeTime");
        StatusEdits.putObservedGeneration(pod, condition);
        Condition.set(step.status(), condition, step.now());
    }

    /// Derives the conditions from the phase and the states of the containers.
    void update(
            List<ContainerLifecycle> inits, List<ContainerLifecycle> mains, boolean initialized) {
        JsonNode phase = step.status().path("phase");
        boolean completed = PodPhase.SUCCEEDED.is(phase);
        String ended = completed ? "PodCompleted" : PodPhase.FAILED.is(phase) ? "PodFailed" : "";
        set("PodReadyToStartContainers", ended.isEmpty() && step.status().has("podIP"), "", "");
        if (initialized) {
            set("Initialized", true, completed ? ended : "", "");
        } else {
            String names = names(inits.stream().filter(each -> !each.isInitialized()));
            set(
                    "Initialized",
                    false,
                    "ContainersNotInitialized",
                    "containers with incomplete status: [" + names + "]");
        }
        String unready =
                names(
                        Stream.concat(
                                        inits.stream().filter(each -> each.spec().isSidecar()),
                                        mains.stream())
                                .filter(each -> !each.report().isReady()));
        if (!ended.isEmpty()) {
            setUnready(ended, "");
        } else if (!unready.isEmpty()) {
            setUnready("ContainersNotReady", "containers with unready status: [" + unready + "]");
        } else {
            String gates = closedGates();
            set("Ready", gates.isEmpty(), gates.isEmpty() ? "" : "ReadinessGatesNotReady", gates);
            set("ContainersReady", true, "", "");
        }
        set("PodScheduled", true, "", "");
    }

    private void setUnready(String reason, String message) {
        set("Ready", false, reason, message);
        set("ContainersReady", false, reason, message);
    }

    private static String names(Stream<ContainerLifecycle> containers) {
        return containers.map(each -> each.spec().name()).collect(Collectors.joining(" "));
    }

    private String closedGates() {
        var closed = new StringJoiner(", ");
        for (JsonNode gate : pod.spec().path("readinessGates")) {
            String type = gate.path("conditionType").asText("");
            Condition condition = Condition.find(step.status(), type);
            if (!condition.exists()) {
                closed.add(
                        "corresponding condition of pod readiness gate \"%s\" does not exist."
                                .formatted(type));
            } else if (!condition.isTrue()) {
                closed.add(
                        "the status of pod readiness gate \"%s\" is not \"True\", but %s"
                                .formatted(type, condition.json().path("status").asText("")));
            }
        }
        return closed.toString();
    }
}
