package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import io.leme.machinery.view.CompletionMode;
import io.leme.machinery.view.Condition;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the status of a job: its conditions, times and counters must be consistent, and a
/// finished job stays finished.
final class JobStatusValidation {
    private static final String COMPLETE = "Complete";
    private static final String FAILED = "Failed";
    private static final String FAILING = "FailureTarget";
    private static final String SUCCEEDING = "SuccessCriteriaMet";

    private JobStatusValidation() {}

    /// Leaves out the errors that the stored status had already.
    static void check(ValidatedField job, ObjectNode current) {
        List<FieldError> problems = problems(job.tree());
        if (!problems.isEmpty()) {
            FieldErrors.removeKnown(problems, problems(current));
        }
        job.errors().addAll(problems);
        change(job.at("status"), current.path("status"), job.at("spec").value());
    }

    /// The types of the conditions that are true.
    static Set<String> conditions(JsonNode status) {
        Set<String> types = new HashSet<>();
        for (JsonNode each : status.path("conditions")) {
            if (new Condition(each).isTrue()) {
                types.add(each.path("type").asText(""));
            }
        }
        return types;
    }

    private static List<FieldError> problems(ObjectNode job) {
        return FieldErrors.collect(errors -> {
            ValidatedField status = ValidatedField.root(job, errors).at("status");
            Set<String> types = conditions(status.value());
            combinations(status.at("conditions"), types);
            completionTime(status, types.contains(COMPLETE));
            if (types.contains(COMPLETE) || types.contains(FAILED)) {
                RuleTable.check("finished-job", ValidatedField.root(job, errors));
            }
            indexes(status, job.path("spec"));
            uncounted(status.at("uncountedTerminatedPods"));
        });
    }

    private static void combinations(ValidatedField conditions, Set<String> types) {
        for (String good : List.of(COMPLETE, SUCCEEDING)) {
            for (String bad : List.of(FAILED, FAILING)) {
                if (types.contains(good) && types.contains(bad)) {
                    conditions.invalidWithoutValue(
                            "cannot set %s=True and %s=true conditions".formatted(good, bad));
                }
            }
        }
        for (String end : List.of(FAILED, COMPLETE)) {
            String earlier = end.equals(FAILED) ? FAILING : SUCCEEDING;
            if (types.contains(end) && !types.contains(earlier)) {
                conditions.invalidWithoutValue(
                        "cannot set %s=True condition without the %s=true condition"
                                .formatted(end, earlier));
            }
        }
    }

    private static void completionTime(ValidatedField status, boolean complete) {
        ValidatedField time = status.at("completionTime");
        if (time.isPresent() && !complete) {
            time.invalid("cannot set completionTime when there is no Complete=True condition");
        } else if (!time.isPresent() && complete) {
            time.required("completionTime is required for Complete jobs");
        }
        Instant start = KubernetesTime.parse(status.at("startTime").text()).orElse(Instant.MIN);
        if (KubernetesTime.parse(time.text()).filter(start::isAfter).isPresent()) {
            time.invalid("must be equal to or after `startTime`");
        }
    }

    private static void indexes(ValidatedField status, JsonNode spec) {
        ValidatedField completed = status.at("completedIndexes");
        ValidatedField failed = status.at("failedIndexes");
        boolean readable = syntax(completed, spec);
        if (completed.isNonEmpty() && !CompletionMode.INDEXED.is(spec.path("completionMode"))) {
            completed.invalid(
                    "cannot set non-empty completedIndexes when non-indexed completion mode");
        }
        if (spec.has("backoffLimitPerIndex")) {
            if (syntax(failed, spec) && readable) {
                IndexIntervals.firstCommon(
                                completed.text(), failed.text(), spec.path("completions").asLong())
                        .ifPresent(index ->
                                failed.invalid(
                                        "failedIndexes and completedIndexes overlap at index: "
                                                + index));
            }
        } else if (failed.isPresent()) {
            failed.invalid("cannot set non-null failedIndexes when backoffLimitPerIndex is null");
        }
    }

    /// A pod is listed once, because it would otherwise be counted twice.
    private static void uncounted(ValidatedField lists) {
        Set<String> seen = new HashSet<>();
        for (String list : List.of("succeeded", "failed")) {
            for (ValidatedField uid : lists.at(list).elements()) {
                if (uid.text().isEmpty()) {
                    uid.invalid("", "must not be empty");
                } else if (!seen.add(uid.text())) {
                    uid.duplicate();
                }
            }
        }
    }

    /// @return whether there are indexes, and they are well-formed
    private static boolean syntax(ValidatedField indexes, JsonNode spec) {
        if (!indexes.isNonEmpty() || !spec.has("completions")) {
            return false;
        }
        try {
            IndexIntervals.count(indexes.text(), spec.path("completions").asLong());
            return true;
        } catch (IllegalArgumentException invalid) {
            indexes.invalid("error parsing " + indexes.name() + ": " + invalid.getMessage());
            return false;
        }
    }

    private static void change(ValidatedField status, JsonNode before, JsonNode spec) {
        Set<String> ended = conditions(before);
        ended.removeAll(conditions(status.value()));
        for (String type : List.of(FAILED, COMPLETE, FAILING, SUCCEEDING)) {
            if (ended.contains(type)) {
                String what = type.equals(SUCCEEDING) ? type : "terminal " + type;
                status.at("conditions")
                        .invalidWithoutValue("cannot disable the " + what + "=True condition");
            }
        }
        // An elastic job forgets the successes of the indexes that it loses.
        for (String name :
                JobRules.isElastic(spec) ? List.of("failed") : List.of("failed", "succeeded")) {
            ValidatedField count = status.at(name);
            if (count.number() < before.path(name).asLong()) {
                count.invalid(count.number(), "cannot decrease the " + name + " counter");
            }
        }
        ValidatedField end = status.at("completionTime");
        if (end.isPresent() && isReplaced(end, before)) {
            end.invalid("field is immutable");
        }
        boolean suspended = spec.path("suspend").asBoolean() || ended.contains("Suspended");
        if (!suspended && isReplaced(status.at("startTime"), before)) {
            status.at("startTime").invalid("field is immutable for unsuspended job once set");
        }
    }

    private static boolean isReplaced(ValidatedField time, JsonNode before) {
        return before.hasNonNull(time.name()) && !before.get(time.name()).equals(time.value());
    }
}
