package io.leme.gateway.kind.cell;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.view.ContainerView;
import io.leme.machinery.view.PodView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Cells of pods.
final class PodCells {
    private PodCells() {}

    static void addTo(CellFunctions cells) {
        cells.text("pod-ready", PodCells::ready);
        cells.text("pod-status", PodCells::status);
        cells.timed("pod-restarts", PodCells::restarts);
        cells.text("pod-address", PodCells::address);
        cells.text("pod-readiness-gates", PodCells::readinessGates);
    }

    private static String ready(ObjectNode pod) {
        InitContainerProgress initialization = InitContainerProgress.of(pod);
        int ready = initialization.readySidecars();
        if (isRunning(pod, initialization)) {
            for (JsonNode container : pod.path("status").path("containerStatuses")) {
                ready += isReady(container) ? 1 : 0;
            }
        }
        return ready + "/" + ContainerView.running(pod.path("spec")).count();
    }

    /// Whether the status is that of the regular containers: all init containers have completed,
    /// now or earlier.
    private static boolean isRunning(ObjectNode pod, InitContainerProgress initialization) {
        return initialization.waitsFor().isEmpty()
                || CellFunctions.condition(pod, "Initialized").isTrue();
    }

    private static boolean isReady(JsonNode container) {
        return container.path("state").has("running") && container.path("ready").asBoolean(false);
    }

    private static String status(ObjectNode pod) {
        String phase = pod.path("status").path("phase").asText("");
        String given = pod.path("status").path("reason").asText("");
        String reason = given.isEmpty() ? phase : given;
        if (CellFunctions.condition(pod, "PodScheduled").reason().equals("SchedulingGated")) {
            reason = "SchedulingGated";
        }
        InitContainerProgress initialization = InitContainerProgress.of(pod);
        reason = initialization.waitsFor().orElse(reason);
        if (isRunning(pod, initialization)) {
            reason = ofContainers(pod, reason);
        }
        if (!ObjectMeta.of(pod).isTerminating()) {
            return reason;
        }
        if (given.equals("NodeLost")) {
            return "Unknown";
        }
        return new PodView(pod).isTerminal() ? reason : "Terminating";
    }

    private static String ofContainers(ObjectNode pod, String otherwise) {
        String reason = otherwise;
        boolean running = false;
        List<JsonNode> statuses = new ArrayList<>();
        pod.path("status").path("containerStatuses").forEach(statuses::add);
        Collections.reverse(statuses);
        for (JsonNode container : statuses) {
            JsonNode state = container.path("state");
            String waiting = state.path("waiting").path("reason").asText("");
            if (!waiting.isEmpty()) {
                reason = waiting;
            } else if (state.path("terminated").isObject()) {
                reason = ended(state.path("terminated"));
            } else {
                running |= isReady(container);
            }
        }
        if (running && reason.equals("Completed")) {
            return new PodView(pod).isReady() ? "Running" : "NotReady";
        }
        return reason;
    }

    /// Why a container terminated: its reason, else its signal or exit code.
    static String ended(JsonNode terminated) {
        String reason = terminated.path("reason").asText("");
        if (!reason.isEmpty()) {
            return reason;
        }
        int signal = terminated.path("signal").asInt(0);
        return signal == 0
                ? "ExitCode:" + terminated.path("exitCode").asInt(0)
                : "Signal:" + signal;
    }

    private static String restarts(ObjectNode pod, Instant now) {
        InitContainerProgress initialization = InitContainerProgress.of(pod);
        if (!isRunning(pod, initialization)) {
            return initialization.restarts().text(now);
        }
        ContainerRestarts restarts = initialization.sidecarRestarts();
        for (JsonNode container : pod.path("status").path("containerStatuses")) {
            restarts = restarts.and(container);
        }
        return restarts.text(now);
    }

    private static String address(ObjectNode pod) {
        String first = pod.path("status").path("podIPs").path(0).path("ip").asText("");
        return CellFunctions.orNone(
                first.isEmpty() ? pod.path("status").path("podIP").asText("") : first);
    }

    private static String readinessGates(ObjectNode pod) {
        JsonNode gates = pod.path("spec").path("readinessGates");
        if (gates.isEmpty()) {
            return CellFunctions.NONE;
        }
        int open = 0;
        for (JsonNode gate : gates) {
            String type = gate.path("conditionType").asText("");
            open += CellFunctions.condition(pod, type).isTrue() ? 1 : 0;
        }
        return open + "/" + gates.size();
    }
}
