package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.view.RestartPolicy;
import java.util.List;
import java.util.Optional;

/// How a Job ends. It is announced by an interim condition, and repeated by a final one when all
/// pods have ended.
record JobOutcome(boolean succeeded, String reason, String message) {
    private static final String SUCCESS_CRITERIA_MET = "SuccessCriteriaMet";
    private static final String FAILURE_TARGET = "FailureTarget";

    /// Empty while the job goes on. If there are several causes, the one that Kubernetes reports.
    static Optional<JobOutcome> of(JobProgress progress, boolean overdue) {
        return announced(progress.job().status())
                .or(() -> byFailurePolicy(progress))
                .or(() -> byBackoffLimit(progress))
                .or(() -> byDeadline(overdue))
                .or(() -> byFailedIndexes(progress))
                .or(() -> bySuccessPolicy(progress))
                .or(() -> byCompletions(progress));
    }

    String interimType() {
        return succeeded ? SUCCESS_CRITERIA_MET : FAILURE_TARGET;
    }

    String finalType() {
        return succeeded ? Jobs.COMPLETE : Jobs.FAILED;
    }

    private static Optional<JobOutcome> announced(JsonNode status) {
        for (String type : List.of(SUCCESS_CRITERIA_MET, FAILURE_TARGET)) {
            Condition condition = Condition.find(status, type);
            if (condition.isTrue()) {
                boolean succeeded = type.equals(SUCCESS_CRITERIA_MET);
                return Optional.of(
                        new JobOutcome(succeeded, condition.reason(), condition.message()));
            }
        }
        return Optional.empty();
    }

    private static Optional<JobOutcome> byFailurePolicy(JobProgress progress) {
        return progress.tracked().stream()
                .filter(JobPod::isFailed)
                .flatMap(pod -> pod.rule(FailureRule.Action.FAIL_JOB).stream())
                .findFirst()
                .flatMap(rule -> failure("PodFailurePolicy", rule.message()));
    }

    private static Optional<JobOutcome> byBackoffLimit(JobProgress progress) {
        int limit = progress.spec().backoffLimit();
        return progress.failed() > limit || restarts(progress) >= Math.max(1, limit)
                ? failure("BackoffLimitExceeded", "Job has reached the specified backoff limit")
                : Optional.empty();
    }

    private static Optional<JobOutcome> byDeadline(boolean overdue) {
        return overdue
                ? failure("DeadlineExceeded", "Job was active longer than specified deadline")
                : Optional.empty();
    }

    private static long restarts(JobProgress progress) {
        if (!RestartPolicy.ON_FAILURE.is(
                progress.job().spec().at("/template/spec/restartPolicy"))) {
            return 0;
        }
        return progress.pods().stream()
                .filter(pod -> !pod.object().asPod().isTerminal())
                .filter(pod -> !pod.object().asPod().is(PodPhase.UNKNOWN))
                .mapToLong(pod -> JobPod.restarts(pod.object()))
                .sum();
    }

    private static Optional<JobOutcome> byFailedIndexes(JobProgress progress) {
        int failed = progress.failedIndexes().size();
        if (failed > progress.spec().maxFailedIndexes().orElse(Integer.MAX_VALUE)) {
            return failure(
                    "MaxFailedIndexesExceeded",
                    "Job has exceeded the specified maximal number of failed indexes");
        }
        return failed > 0 && failed + progress.succeeded() >= progress.spec().indexCount()
                ? failure("FailedIndexes", "Job has failed indexes")
                : Optional.empty();
    }

    private static Optional<JobOutcome> bySuccessPolicy(JobProgress progress) {
        JsonNode rules = progress.spec().successRules();
        for (int i = 0; i < rules.size(); i++) {
            if (isMet(rules.get(i), progress)) {
                return Optional.of(
                        new JobOutcome(true, "SuccessPolicy", "Matched rules at index " + i));
            }
        }
        return Optional.empty();
    }

    private static boolean isMet(JsonNode rule, JobProgress progress) {
        int count = rule.path("succeededCount").asInt(Integer.MAX_VALUE);
        if (!rule.has("succeededIndexes")) {
            return progress.succeeded() >= count;
        }
        IndexSet wanted =
                IndexSet.parse(rule.get("succeededIndexes").asText(), progress.spec().indexCount());
        int reached = wanted.overlap(progress.succeededIndexes());
        return reached > 0 && reached >= Math.min(count, wanted.size());
    }

    private static Optional<JobOutcome> byCompletions(JobProgress progress) {
        return progress.active().isEmpty()
                        && progress.succeeded() >= progress.spec().completions().orElse(1)
                ? Optional.of(
                        new JobOutcome(
                                true,
                                "CompletionsReached",
                                "Reached expected number of succeeded pods"))
                : Optional.empty();
    }

    private static Optional<JobOutcome> failure(String reason, String message) {
        return Optional.of(new JobOutcome(false, reason, message));
    }
}
