package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.Operator;
import io.leme.machinery.view.ApiEnum;
import java.util.List;
import java.util.Optional;

/// The rule of a `podFailurePolicy` that a failed pod matches.
///
/// @param message says which rule matched, and why
record FailureRule(Action action, String message) {
    enum Action implements ApiEnum {
        FAIL_JOB,
        FAIL_INDEX,
        IGNORE,
        COUNT
    }

    /// The first rule that matches. An unknown action counts the failure, as `Count` does.
    static Optional<FailureRule> match(JsonNode rules, KubeObject pod) {
        for (int i = 0; i < rules.size(); i++) {
            JsonNode rule = rules.get(i);
            Optional<String> cause =
                    rule.has("onExitCodes")
                            ? byExitCode(rule.get("onExitCodes"), pod)
                            : byCondition(rule.path("onPodConditions"), pod);
            if (cause.isPresent()) {
                JsonNode action = rule.path("action");
                String message =
                        cause.get() + " matching " + action.asText() + " rule at index " + i;
                return Optional.of(
                        new FailureRule(
                                ApiEnum.of(Action.class, action).orElse(Action.COUNT), message));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> byExitCode(JsonNode wanted, KubeObject pod) {
        boolean in = Operator.IN.is(wanted.path("operator"));
        for (String list : List.of("containerStatuses", "initContainerStatuses")) {
            for (JsonNode container : pod.status().path(list)) {
                String name = container.path("name").asText();
                int code = container.at("/state/terminated/exitCode").asInt();
                boolean listed =
                        wanted.path("values").valueStream().anyMatch(v -> v.asInt() == code);
                if (code != 0
                        && listed == in
                        && wanted.path("containerName").asText(name).equals(name)) {
                    return Optional.of(
                            "Container %s for pod %s/%s failed with exit code %s"
                                    .formatted(name, pod.namespace(), pod.name(), code));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> byCondition(JsonNode patterns, KubeObject pod) {
        for (JsonNode condition : pod.status().path("conditions")) {
            for (JsonNode pattern : patterns) {
                if (pattern.path("type").equals(condition.path("type"))
                        && pattern.path("status").equals(condition.path("status"))) {
                    return Optional.of(
                            "Pod %s/%s has condition %s"
                                    .formatted(
                                            pod.namespace(),
                                            pod.name(),
                                            condition.path("type").asText()));
                }
            }
        }
        return Optional.empty();
    }
}
