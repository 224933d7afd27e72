package io.leme.controllers.job;

import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.owner.Deadlines;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.view.PodView;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/// A pod of a Job, interpreted by the Job's spec.
record JobPod(KubeObject object, JobSpec spec) {
    static final String FINALIZER = "batch.kubernetes.io/job-tracking";
    static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";
    static final String IGNORED_FAILURES = "batch.kubernetes.io/job-index-ignored-failure-count";

    static boolean isTracked(KubeObject pod) {
        return pod.meta().finalizers().contains(FINALIZER);
    }

    boolean isTracked() {
        return isTracked(object);
    }

    String uid() {
        return object.uid();
    }

    boolean isSucceeded() {
        return object.asPod().is(PodPhase.SUCCEEDED);
    }

    boolean isFailed() {
        return object.asPod().is(PodPhase.FAILED)
                || (spec.replacesTerminating() && object.isTerminating() && !isSucceeded());
    }

    /// Negative if the pod has none.
    int index() {
        return number(PodView.COMPLETION_INDEX, -1);
    }

    /// False for a pod of an indexed job without a valid index. Its result is not counted.
    boolean isValid() {
        return !spec.indexed() || (index() >= 0 && index() < spec.indexCount());
    }

    /// The rule of the failure policy that the pod matches, if it has this action.
    Optional<FailureRule> rule(FailureRule.Action action) {
        return FailureRule.match(spec.failureRules(), object)
                .filter(rule -> rule.action() == action);
    }

    boolean isIgnored() {
        return rule(FailureRule.Action.IGNORE).isPresent();
    }

    boolean countsAsFailure() {
        return isFailed() && !isIgnored();
    }

    /// Whether the index of this pod is not to be tried again.
    boolean failsIndex() {
        return spec.backoffLimitPerIndex().isPresent()
                && countsAsFailure()
                && (earlierFailures() >= spec.backoffLimitPerIndex().getAsInt()
                        || rule(FailureRule.Action.FAIL_INDEX).isPresent());
    }

    /// The counted failures of its index before this pod.
    int earlierFailures() {
        return number(FAILURES, 0);
    }

    int earlierIgnoredFailures() {
        return number(IGNORED_FAILURES, 0);
    }

    /// Which try of its index this pod is, from 1.
    long attempt() {
        return 1L + earlierFailures() + earlierIgnoredFailures();
    }

    static int restarts(KubeObject pod) {
        return pod.asPod()
                .containerStatuses()
                .mapToInt(each -> each.path("restartCount").asInt())
                .sum();
    }

    /// When the last container ended; failing that, when the pod ceased to be ready, was deleted,
    /// or was created.
    MonotonicTime finishedAt(Deadlines deadlines) {
        Instant timestamp =
                containersFinishedAt()
                        .or(() ->
                                object.asPod()
                                        .ready()
                                        .since()
                                        .filter(_ -> !object.asPod().isReady()))
                        .or(this::deletedAt)
                        .orElseGet(object::created);
        return deadlines.timeOf(object, timestamp);
    }

    private Optional<Instant> containersFinishedAt() {
        if (!object.asPod().isTerminal()) {
            return Optional.empty();
        }
        return object.asPod()
                .containerStatuses()
                .flatMap(each -> ApiFields.time(each.at("/state/terminated/finishedAt")).stream())
                .max(Comparator.naturalOrder());
    }

    private Optional<Instant> deletedAt() {
        long graceSeconds = object.metadata().path("deletionGracePeriodSeconds").asInt();
        return object.meta().deletionTimestamp().map(end -> end.minusSeconds(graceSeconds));
    }

    private int number(String annotation, int otherwise) {
        int value = object.metadata().path("annotations").path(annotation).asInt(otherwise);
        return value < 0 ? otherwise : value;
    }
}
