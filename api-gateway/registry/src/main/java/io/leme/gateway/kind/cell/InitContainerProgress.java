package io.leme.gateway.kind.cell;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.view.ContainerView;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The progress of the init containers of a pod. They are examined in order, up to the first one
/// that has neither completed nor, if it is a *sidecar*, started.
///
/// @param waitsFor status of that container; empty when there is none
/// @param readySidecars number of ready sidecars among the examined containers
/// @param restarts of all examined containers
/// @param sidecarRestarts of the examined sidecars
record InitContainerProgress(
        Optional<String> waitsFor,
        int readySidecars,
        ContainerRestarts restarts,
        ContainerRestarts sidecarRestarts) {
    private static final String NOTHING_TO_SAY = "PodInitializing";

    static InitContainerProgress of(ObjectNode pod) {
        JsonNode declared = pod.path("spec").path("initContainers");
        Set<String> sidecars = new HashSet<>();
        ContainerView.sidecars(pod.path("spec")).forEach(each -> sidecars.add(each.name()));
        int done = 0;
        int ready = 0;
        ContainerRestarts all = ContainerRestarts.NONE;
        ContainerRestarts ofSidecars = ContainerRestarts.NONE;
        for (JsonNode container : pod.path("status").path("initContainerStatuses")) {
            boolean sidecar = sidecars.contains(container.path("name").asText(""));
            all = all.and(container);
            ofSidecars = sidecar ? ofSidecars.and(container) : ofSidecars;
            JsonNode terminated = container.path("state").path("terminated");
            boolean finished = terminated.isObject() && terminated.path("exitCode").asInt(0) == 0;
            boolean started = sidecar && container.path("started").asBoolean(false);
            if (!finished && !started) {
                String at = "Init:" + at(container, done + "/" + declared.size());
                return new InitContainerProgress(Optional.of(at), ready, all, ofSidecars);
            }
            ready += !finished && container.path("ready").asBoolean(false) ? 1 : 0;
            done++;
        }
        return new InitContainerProgress(Optional.empty(), ready, all, ofSidecars);
    }

    private static String at(JsonNode container, String otherwise) {
        JsonNode terminated = container.path("state").path("terminated");
        if (terminated.isObject()) {
            return PodCells.ended(terminated);
        }
        String waiting = container.path("state").path("waiting").path("reason").asText("");
        return waiting.isEmpty() || waiting.equals(NOTHING_TO_SAY) ? otherwise : waiting;
    }
}
