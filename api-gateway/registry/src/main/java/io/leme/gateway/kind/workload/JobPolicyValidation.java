package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.view.CompletionMode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Validates the policies of jobs that decide from the end of their pods: `podFailurePolicy` and
/// `successPolicy`.
final class JobPolicyValidation {
    private static final int MAX_TRACKED_INDEXES = 100_000;

    private JobPolicyValidation() {}

    static void check(ValidatedField spec) {
        List<ValidatedField> failureRules = spec.at("podFailurePolicy").at("rules").elements();
        Set<String> containers =
                failureRules.isEmpty() ? Set.of() : containerNames(spec.at("template").at("spec"));
        failureRules.forEach(rule -> failureRule(rule, containers));
        if (spec.at("backoffLimitPerIndex").isPresent()
                && spec.at("completions").number() > MAX_TRACKED_INDEXES
                && !spec.at("maxFailedIndexes").isPresent()) {
            spec.at("maxFailedIndexes")
                    .required("must be specified when completions is above " + MAX_TRACKED_INDEXES);
        }
        ValidatedField success = spec.at("successPolicy");
        if (!success.isPresent()) {
            return;
        }
        if (!spec.at("completionMode").is(CompletionMode.INDEXED)) {
            success.invalid(shown(success.value()), "requires indexed completion mode");
            return;
        }
        ValidatedField rules = success.at("rules");
        if (!rules.isNonEmpty()) {
            rules.required(
                    "at least one rules must be specified when the successPolicy is specified");
        }
        long completions = spec.at("completions").number();
        rules.elements().forEach(rule -> successRule(rule, completions));
    }

    private static Set<String> containerNames(ValidatedField podSpec) {
        return Stream.of("containers", "initContainers")
                .flatMap(list -> podSpec.at(list).elements().stream())
                .map(each -> each.at("name").text())
                .collect(Collectors.toSet());
    }

    private static void failureRule(ValidatedField rule, Set<String> containers) {
        RuleTable.check("failure-rule-action", rule);
        ValidatedField name = rule.at("onExitCodes").at("containerName");
        if (name.isPresent() && !containers.contains(name.text())) {
            name.invalid("must be one of the container or initContainer names in the pod template");
        }
        RuleTable.check("failure-rule-match", rule);
    }

    private static void successRule(ValidatedField rule, long completions) {
        ValidatedField count = rule.at("succeededCount");
        ValidatedField indexes = rule.at("succeededIndexes");
        if (!count.isPresent() && !indexes.isPresent()) {
            rule.required("at least one of succeededCount or succeededIndexes must be specified");
        }
        long named = 0;
        if (indexes.isNonEmpty()) {
            try {
                named = IndexIntervals.count(indexes.text(), completions);
            } catch (IllegalArgumentException wrong) {
                indexes.invalid("error parsing succeededIndexes: " + wrong.getMessage());
            }
        }
        if (!count.isPresent()) {
            return;
        }
        count.nonNegative();
        if (count.number() > completions) {
            count.invalid(
                    "must be less than or equal to "
                            + completions
                            + " (the number of specified completions)");
        }
        if (indexes.isPresent() && count.number() > named) {
            count.invalid(
                    "must be less than or equal to "
                            + named
                            + " (the number of indexes in the specified succeededIndexes field)");
        }
    }

    /// A success policy as Kubernetes shows it in errors, with the names of its Go fields.
    private static ObjectNode shown(JsonNode policy) {
        ObjectNode shown = JsonNodeFactory.instance.objectNode();
        ArrayNode rules = shown.putArray("Rules");
        for (JsonNode rule : policy.path("rules")) {
            ObjectNode each = rules.addObject();
            each.set("SucceededIndexes", rule.get("succeededIndexes"));
            each.set("SucceededCount", rule.get("succeededCount"));
        }
        return shown;
    }
}
