package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.StatusEdits;
import io.leme.controllers.owner.Deadlines;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.view.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Changes the status of a Job during one sync, writes it, and records the events that follow from
/// what it has written.
final class JobStatusWriter {
    private static final String UNCOUNTED = "uncountedTerminatedPods";
    private static final String SUCCEEDED = "succeeded";
    private static final String FAILED = "failed";
    private static final String SUSPENDED = "Suspended";
    private static final String START_TIME = "startTime";

    private final ApiClient client;
    private final EventRecorder events;
    private final JobProgress progress;
    private final JobSpec spec;
    private final Instant now;
    private final ObjectNode status;
    private KubeObject stored;

    /// Starts from the stored status, with the start time, the suspension and the indexes as they
    /// are now.
    JobStatusWriter(ApiClient client, EventRecorder events, JobProgress progress, Instant now) {
        this.client = client;
        this.events = events;
        this.progress = progress;
        this.spec = progress.spec();
        this.now = now;
        this.stored = progress.job();
        this.status = stored.copyOfStatus();
        status.withObjectProperty(UNCOUNTED);
        if (!spec.suspended()) {
            resume();
        }
        if (spec.indexed()) {
            recordIndexes();
        }
    }

    /// The uids of the finished pods that are listed in a status, and not in its counters yet.
    static Set<String> uncounted(JsonNode status) {
        return status.path(UNCOUNTED)
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
    }

    private void resume() {
        if (Condition.find(status, SUSPENDED).isTrue()) {
            setCondition(SUSPENDED, false, "JobResumed", "Job resumed");
            status.remove(START_TIME);
        }
        startIfNotStarted();
    }

    private void startIfNotStarted() {
        if (!status.has(START_TIME)) {
            status.put(START_TIME, KubernetesTime.seconds(now));
        }
    }

    private void recordIndexes() {
        status.remove(List.of(SUCCEEDED, "completedIndexes"));
        if (progress.succeeded() > 0) {
            status.put(SUCCEEDED, progress.succeeded());
            status.put("completedIndexes", progress.succeededIndexes().toString());
        }
        if (spec.backoffLimitPerIndex().isPresent()) {
            status.put("failedIndexes", progress.failedIndexes().toString());
        }
    }

    /// Whether `activeDeadlineSeconds` have passed; never for a suspended job.
    boolean isOverdue(Deadlines deadlines) {
        if (spec.suspended() || spec.activeDeadlineSeconds().isEmpty()) {
            return false;
        }
        long seconds = Math.min(spec.activeDeadlineSeconds().getAsLong(), Integer.MAX_VALUE);
        return ApiFields.time(status.path(START_TIME))
                .filter(start -> deadlines.hasElapsed(stored, start, Duration.ofSeconds(seconds)))
                .isPresent();
    }

    void recordSuspension() {
        if (spec.suspended() && !Condition.find(status, SUSPENDED).isTrue()) {
            setCondition(SUSPENDED, true, "JobSuspended", "Job suspended");
            status.remove(START_TIME);
        }
    }

    void recordCounts(JobPodCounts counts) {
        counts.writeTo(status);
    }

    void recordInterim(JobOutcome outcome) {
        if (!Condition.find(status, outcome.interimType()).isTrue()) {
            setCondition(outcome.interimType(), true, outcome.reason(), outcome.message());
        }
    }

    /// Lists the pods that are not listed yet. Successes of an indexed job need no list, because
    /// adding an index twice does no harm.
    void addUncounted(List<JobPod> pods, Predicate<JobPod> isFailure) {
        Set<String> listed = uncounted(status);
        for (JobPod pod : pods) {
            boolean counts = pod.isSucceeded() ? !spec.indexed() : isFailure.test(pod);
            if (counts && pod.isValid() && !listed.contains(pod.uid())) {
                status.withObjectProperty(UNCOUNTED)
                        .withArrayProperty(pod.isSucceeded() ? SUCCEEDED : FAILED)
                        .add(pod.uid());
            }
        }
    }

    /// Moves the listed pods that are no longer tracked into the counters.
    ///
    /// @param released the pods that have lost their finalizer in this sync
    void countReleased(List<JobPod> released) {
        Set<String> tracked =
                progress.tracked().stream()
                        .map(JobPod::uid)
                        .collect(Collectors.toCollection(HashSet::new));
        released.forEach(pod -> tracked.remove(pod.uid()));
        ObjectNode lists = status.withObjectProperty(UNCOUNTED);
        for (String counter : List.of(SUCCEEDED, FAILED)) {
            ArrayNode uids = lists.withArrayProperty(counter);
            int before = uids.size();
            uids.removeIf(uid -> !tracked.contains(uid.asText()));
            if (uids.size() < before) {
                status.put(counter, status.path(counter).asInt() + before - uids.size());
            }
            if (uids.isEmpty()) {
                lists.remove(counter);
            }
        }
    }

    void write() {
        boolean wasSuspended = stored.condition(SUSPENDED).isTrue();
        stored = client.updateStatus(stored, status.deepCopy());
        if (Condition.find(status, SUSPENDED).isTrue() != wasSuspended) {
            events.normal(
                    stored,
                    wasSuspended ? "Resumed" : SUSPENDED,
                    wasSuspended ? "Job resumed" : "Job suspended");
        }
    }

    void writeFinal(JobOutcome outcome) {
        // The API requires a start time, also of a job whose last pod ended while it was suspended.
        if (spec.completions().orElse(1) > 0) {
            startIfNotStarted();
        }
        setCondition(outcome.finalType(), true, outcome.reason(), outcome.message());
        if (!outcome.succeeded()) {
            write();
            events.warning(stored, outcome.reason(), outcome.message());
            return;
        }
        // The API refuses an end before the start, which a clock that was ahead may have written.
        Instant end = ApiFields.time(status.path(START_TIME)).filter(now::isBefore).orElse(now);
        status.put("completionTime", KubernetesTime.seconds(end));
        write();
        if (progress.succeeded() > spec.completions().orElse(Integer.MAX_VALUE)) {
            events.warning(
                    stored,
                    "TooManySucceededPods",
                    "Too many succeeded pods running after completion count reached");
        }
        events.normal(stored, "Completed", "Job completed");
    }

    private void setCondition(String type, boolean holds, String reason, String message) {
        ObjectNode condition = Condition.of(type, holds, reason, message);
        Condition.set(status, condition.put("lastProbeTime", KubernetesTime.seconds(now)), now);
    }

    /// The numbers of unfinished pods of a Job, including the effects of the present sync.
    ///
    /// Threads: any.
    static final class JobPodCounts {
        private int active;
        private int ready;
        private int terminating;

        JobPodCounts(JobProgress progress) {
            active = progress.active().size();
            for (JobPod pod : progress.active()) {
                ready += pod.object().asPod().isReady() ? 1 : 0;
            }
            terminating = progress.terminating().size();
        }

        synchronized void created() {
            active++;
        }

        synchronized void deleted(JobPod pod) {
            active--;
            terminating++;
            if (pod.object().asPod().isReady()) {
                ready--;
            }
        }

        /// Kubernetes leaves out `active` when it is zero, but not the other two.
        synchronized void writeTo(ObjectNode status) {
            StatusEdits.putCount(status, "active", active);
            status.put("ready", ready).put("terminating", terminating);
        }
    }
}
