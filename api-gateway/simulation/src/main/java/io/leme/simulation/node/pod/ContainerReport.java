package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.digest.Digests;
import io.leme.controllers.informer.ApiFields;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.KubernetesTime;
import java.time.Instant;
import java.util.stream.Stream;

/// The status of one container, changed in place. It has the fields that the server returns, so
/// that an unchanged status is equal to the stored one.
record ContainerReport(ObjectNode json) {
    private static final String STATE = "state";
    private static final String LAST_STATE = "lastState";
    private static final String TERMINATED = "terminated";
    private static final String ID = "containerID";

    /// The entry of a container in the status of its pod, which is added if it is absent.
    static ContainerReport in(ObjectNode status, ContainerSpec spec) {
        ArrayNode all = status.withArrayProperty(spec.role().statusList);
        if (JsonFields.find(all, "name", spec.name()) instanceof ObjectNode known) {
            return new ContainerReport(known);
        }
        ObjectNode entry = all.addObject().put("name", spec.name());
        entry.putObject(LAST_STATE);
        entry.put("restartCount", 0).put("image", spec.image()).put("imageID", "");
        var report = new ContainerReport(entry);
        boolean initializes = !spec.pod().spec().path("initContainers").isEmpty();
        report.waitFor(initializes ? "PodInitializing" : "ContainerCreating", "");
        return report;
    }

    /// Whether a container or an init container of this name has ever started.
    static boolean hasRun(ObjectNode status, String name) {
        return Stream.of(ContainerSpec.Role.INIT, ContainerSpec.Role.MAIN)
                .flatMap(role -> status.path(role.statusList).valueStream())
                .anyMatch(each -> name.equals(each.path("name").asText()) && each.has(ID));
    }

    boolean isRunning() {
        return json.path(STATE).has("running");
    }

    boolean isTerminated() {
        return json.path(STATE).has(TERMINATED);
    }

    boolean isWaiting() {
        return !isRunning() && !isTerminated();
    }

    boolean hasSucceeded() {
        return isTerminated() && json.path(STATE).path(TERMINATED).path("exitCode").asInt() == 0;
    }

    boolean hasRun() {
        return !isWaiting() || hasEarlierRun();
    }

    boolean hasEarlierRun() {
        return json.path(LAST_STATE).has(TERMINATED);
    }

    boolean isStarted() {
        return json.path("started").asBoolean();
    }

    boolean isReady() {
        return json.path("ready").asBoolean();
    }

    int restarts() {
        return json.path("restartCount").asInt();
    }

    String image() {
        return json.path("image").asText("");
    }

    String waitingReason() {
        return json.path(STATE).path("waiting").path("reason").asText("");
    }

    /// The present run, or the last one of a container that waits.
    RunId run() {
        JsonNode state = isRunning() ? json.path(STATE).path("running") : lastExit();
        return RunId.of(json.path(ID).asText(""), state);
    }

    /// When the last run has ended.
    Instant finished() {
        return ApiFields.time(lastExit().path("finishedAt")).orElse(Instant.EPOCH);
    }

    private JsonNode lastExit() {
        return json.path(isTerminated() ? STATE : LAST_STATE).path(TERMINATED);
    }

    void setImage(String image) {
        json.put("image", image);
    }

    void setProbed(boolean started, boolean ready) {
        json.put("started", started).put("ready", ready);
    }

    void waitFor(String reason, String message) {
        ObjectNode waiting = json.putObject(STATE).putObject("waiting").put("reason", reason);
        JsonFields.putUnlessEmpty(waiting, "message", message);
        setProbed(false, false);
    }

    void start(ContainerSpec spec, RunId run) {
        int restarts = restarts() + (hasEarlierRun() ? 1 : 0);
        String repository = spec.image().replaceFirst("(:[^/@]*)?(@.*)?$", "");
        json.put("restartCount", restarts)
                .put("image", spec.image())
                .put("imageID", repository + "@sha256:" + Digests.sha256Hex(spec.image()))
                .put(ID, run.containerId(spec.pod().uid() + "/" + spec.name() + "/" + restarts));
        json.putObject(STATE)
                .putObject("running")
                .put("startedAt", KubernetesTime.seconds(run.started()));
    }

    void terminate(ExitStatus exit, Instant now) {
        String started = KubernetesTime.seconds(run().started());
        json.putObject(STATE)
                .putObject(TERMINATED)
                .put("exitCode", exit.code())
                .put("reason", exit.reason())
                .put("startedAt", started)
                .put("finishedAt", KubernetesTime.seconds(now))
                .put(ID, json.path(ID).asText(""));
        setProbed(false, false);
    }

    /// Makes the run that has just ended the last state.
    void awaitRestart() {
        json.set(LAST_STATE, json.get(STATE));
        waitFor("ContainerCreating", "");
    }

    /// Marks a waiting container as terminated when its pod ends. It gets the exit of its last run,
    /// or 137 if it never ran.
    void abandon() {
        if (hasEarlierRun()) {
            json.set(STATE, json.get(LAST_STATE));
            json.putObject(LAST_STATE);
            return;
        }
        json.putObject(STATE)
                .putObject(TERMINATED)
                .put("exitCode", ExitStatus.SIGKILL.code())
                .put("reason", "ContainerStatusUnknown")
                .put("message", "The container could not be located when the pod was terminated")
                .putNull("startedAt")
                .putNull("finishedAt");
    }
}
