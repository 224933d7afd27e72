package io.leme.simulation.node.stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// One start of a container.
///
/// @param number how often the container had restarted before
/// @param finished empty while it runs
record ContainerRun(int number, Instant started, Optional<Instant> finished) {
    /// The run whose log a kubelet would return.
    ///
    /// @throws ApiException BadRequest, in the kubelet's words, if there is none
    static ContainerRun forLog(PodContainer container, boolean previous) {
        JsonNode status = container.status();
        JsonNode state = status.path("state");
        JsonNode last = status.at("/lastState/terminated");
        int number = status.path("restartCount").asInt(0);
        String subject =
                "container \"%s\" in pod \"%s\""
                        .formatted(container.name(), container.meta().name());
        if (status.isMissingNode()) {
            throw ApiErrors.badRequest(subject + " is not available");
        }
        if (previous && last.isMissingNode()) {
            throw ApiErrors.badRequest("previous terminated " + subject + " not found");
        }
        if (!previous
                && state.has("terminated")
                && !state.path("terminated").hasNonNull("startedAt")) {
            throw ApiErrors.badRequest(subject + " is terminated");
        }
        if (!previous && (state.has("running") || state.has("terminated"))) {
            return of(
                    number,
                    state.has("running") ? state.path("running") : state.path("terminated"));
        }
        if (!last.isMissingNode()) {
            return of(state.has("waiting") ? number : number - 1, last);
        }
        throw ApiErrors.badRequest(subject + " is waiting to start: " + waitingReason(state));
    }

    private static String waitingReason(JsonNode state) {
        String reason = state.at("/waiting/reason").asText("");
        return switch (reason) {
            case "ErrImagePull" -> "image can't be pulled";
            case "ImagePullBackOff" -> "trying and failing to pull image";
            default -> reason;
        };
    }

    private static ContainerRun of(int number, JsonNode state) {
        return new ContainerRun(
                number,
                ApiFields.time(state.path("startedAt")).orElse(Instant.EPOCH),
                ApiFields.time(state.path("finishedAt")));
    }

    /// The same run in a later state of the pod.
    ///
    /// @param now counts as its end if the status no longer tells that
    ContainerRun in(Optional<PodContainer> later, Instant now) {
        if (finished.isPresent()) {
            return this;
        }
        JsonNode status = later.map(PodContainer::status).orElse(MissingNode.getInstance());
        int restarts = status.path("restartCount").asInt(0);
        if (restarts < number || (restarts == number && status.path("state").has("running"))) {
            return later.isPresent() ? this : new ContainerRun(number, started, Optional.of(now));
        }
        Instant end =
                Stream.of("/state/terminated", "/lastState/terminated")
                        .map(place -> of(number, status.at(place)))
                        .filter(each -> each.started.equals(started))
                        .findFirst()
                        .flatMap(ContainerRun::finished)
                        .orElse(now);
        return new ContainerRun(number, started, Optional.of(end));
    }
}
