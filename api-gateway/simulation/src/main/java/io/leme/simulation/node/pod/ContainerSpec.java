package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.Operator;
import io.leme.machinery.view.ContainerView;
import io.leme.machinery.view.RestartPolicy;
import java.time.Duration;
import java.util.Optional;

/// A container in the spec of a pod.
record ContainerSpec(KubeObject pod, Role role, JsonNode json) {
    /// The kinds of containers, with their lists in the spec and the status.
    enum Role {
        INIT("initContainers", "initContainerStatuses"),
        MAIN("containers", "containerStatuses"),
        EPHEMERAL("ephemeralContainers", "ephemeralContainerStatuses");

        final String specList;
        final String statusList;

        Role(String specList, String statusList) {
            this.specList = specList;
            this.statusList = statusList;
        }
    }

    String name() {
        return new ContainerView(json).name();
    }

    String image() {
        return new ContainerView(json).image();
    }

    String fieldPath() {
        return "spec." + role.specList + "{" + name() + "}";
    }

    boolean isSidecar() {
        return role == Role.INIT && new ContainerView(json).isSidecar();
    }

    /// Whether the container is meant to run until it is stopped: its restart policy is `Always`.
    boolean isLongRunning() {
        return isSidecar() || (role == Role.MAIN && has(RestartPolicy.ALWAYS));
    }

    <T> Optional<T> stage(Stage<T> stage) {
        return stage.ofContainer(pod, name())
                .or(() -> role == Role.MAIN ? stage.of(pod) : Optional.empty());
    }

    /// Whether the container runs again after this exit code.
    boolean restartsAfter(int exitCode) {
        if (role == Role.EPHEMERAL || (role == Role.INIT && !isSidecar() && exitCode == 0)) {
            return false;
        }
        for (JsonNode rule : json.path("restartPolicyRules")) {
            JsonNode codes = rule.path("exitCodes");
            boolean listed =
                    codes.path("values").valueStream().anyMatch(code -> code.asInt() == exitCode);
            if (listed == Operator.IN.is(codes.path("operator"))) {
                return true;
            }
        }
        return isLongRunning() || (exitCode != 0 && !has(RestartPolicy.NEVER));
    }

    private boolean has(RestartPolicy policy) {
        JsonNode holder = json.hasNonNull("restartPolicy") ? json : pod.spec();
        return holder.hasNonNull("restartPolicy")
                ? policy.is(holder.path("restartPolicy"))
                : policy == RestartPolicy.ALWAYS;
    }

    /// The kubelet's message for a hook that can't be tried.
    ///
    /// @param name `postStart` or `preStop`
    Optional<String> hookFailure(String name) {
        JsonNode hook = json.path("lifecycle").path(name);
        return PodChecks.portFailure(json, hook)
                .filter(_ -> hook.has("httpGet"))
                .map(why ->
                        ("HTTP lifecycle hook (%s) for Container \"%s\" in Pod \"%s\""
                                        + " failed - error: %s")
                                .formatted(
                                        hook.at("/httpGet/path").asText(""),
                                        name(),
                                        PodChecks.describe(pod),
                                        why));
    }

    /// How long the `preStop` hook takes.
    Duration preStop() {
        JsonNode hook = json.path("lifecycle").path("preStop");
        return hook.has("sleep")
                ? Delays.seconds(hook.path("sleep").path("seconds").asLong())
                : CommandOutcome.ofHook(hook.path("exec").path("command")).runFor();
    }

    static Duration gracePeriod(KubeObject pod) {
        return Delays.seconds(pod.spec().path("terminationGracePeriodSeconds").asLong(30));
    }
}
