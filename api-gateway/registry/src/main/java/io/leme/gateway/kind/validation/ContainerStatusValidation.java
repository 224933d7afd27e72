package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.view.RestartPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Validates the container statuses of a pod.
public final class ContainerStatusValidation {
    private static final String RULES = "restartPolicyRules";

    private ContainerStatusValidation() {}

    /// @param current the stored pod
    public static void check(ValidatedField status, JsonNode current) {
        check(status.at("containerStatuses"), current, "containers");
        check(status.at("initContainerStatuses"), current, "initContainers");
        check(status.at("ephemeralContainerStatuses"), current, "ephemeralContainers");
    }

    private static void check(ValidatedField statuses, JsonNode current, String list) {
        ValidatedField before = statuses.with(current.path("status").path(statuses.name()));
        // What was wrong with the stored pod already is not reported.
        if (!statuses.isNonEmpty() || statuses.value().equals(before.value())) {
            return;
        }
        JsonNode spec = current.path("spec");
        boolean ephemeral = list.equals("ephemeralContainers");
        Map<JsonNode, JsonNode> containers = byName(spec.path(list));
        for (ValidatedField status : statuses.elements()) {
            user(status.at("user").at("linux"), spec);
            ValidatedField devices = status.at("allocatedResourcesStatus");
            if (ephemeral && devices.isNonEmpty()) {
                devices.forbidden("must not be specified in container status");
            } else {
                devices.elements()
                        .forEach(
                                each -> devices(each, containers.get(status.value().path("name"))));
            }
        }
        for (ValidatedField old : revived(before, statuses.value())) {
            JsonNode container = containers.get(old.at("name").value());
            long exitCode = old.at("state").at("terminated").at("exitCode").number();
            if (ephemeral
                    || !(restartsAll(spec)
                            || (container != null && restarts(container, spec, exitCode)))) {
                old.at("state").forbidden("may not be transitioned to non-terminated state");
            }
        }
    }

    /// The old statuses of the containers that had ended, and no longer have.
    private static List<ValidatedField> revived(ValidatedField before, JsonNode statuses) {
        Map<JsonNode, JsonNode> now = byName(statuses);
        return before.elements().stream()
                .filter(old -> old.value().path("state").has("terminated"))
                .filter(old ->
                        !now.getOrDefault(old.at("name").value(), old.value())
                                .path("state")
                                .has("terminated"))
                .toList();
    }

    private static boolean restartsAll(JsonNode spec) {
        return PodAdmission.containers(spec).stream()
                .flatMap(container -> container.path(RULES).valueStream())
                .anyMatch(rule -> rule.path("action").asText("").equals("RestartAllContainers"));
    }

    private static boolean restarts(JsonNode container, JsonNode spec, long exitCode) {
        JsonNode policy =
                (container.hasNonNull("restartPolicy") ? container : spec).path("restartPolicy");
        return RestartPolicy.ALWAYS.is(policy)
                || (RestartPolicy.ON_FAILURE.is(policy) && exitCode != 0)
                || container
                        .path(RULES)
                        .valueStream()
                        .anyMatch(rule -> matches(rule.path("exitCodes"), exitCode));
    }

    private static boolean matches(JsonNode codes, long exitCode) {
        boolean listed =
                codes.path("values").valueStream().anyMatch(each -> each.asLong() == exitCode);
        return codes.path("operator").asText("").equals(listed ? "In" : "NotIn");
    }

    private static void user(ValidatedField linux, JsonNode spec) {
        if (!linux.isPresent()) {
            return;
        }
        if (spec.at("/os/name").asText("").equals("windows")) {
            linux.forbidden("cannot be set for a windows pod");
        } else {
            RuleTable.check("container-user", linux);
        }
    }

    /// The health of the devices of one request or claim of a container.
    private static void devices(ValidatedField status, @Nullable JsonNode container) {
        ValidatedField name = status.at("name");
        if (container != null && !name.text().startsWith("claim:")) {
            if (!container.at("/resources/requests").has(name.text())) {
                name.invalid("must match one of the container's resource requests");
            }
        } else if (container != null
                && container
                        .at("/resources/claims")
                        .valueStream()
                        .noneMatch(claim -> claimName(claim).equals(name.text()))) {
            name.invalid(
                    "must match one of the container's resource claims in a format"
                            + " 'claim:<claimName>/<request>' or 'claim:<claimName>' if "
                            + "request is empty");
        }
        RuleTable.check("device-health", status);
    }

    private static String claimName(JsonNode claim) {
        String request = claim.path("request").asText("");
        return "claim:" + claim.path("name").asText("") + (request.isEmpty() ? "" : "/" + request);
    }

    private static Map<JsonNode, JsonNode> byName(JsonNode list) {
        Map<JsonNode, JsonNode> named = new HashMap<>();
        list.forEach(each -> named.putIfAbsent(each.path("name"), each));
        return named;
    }
}
