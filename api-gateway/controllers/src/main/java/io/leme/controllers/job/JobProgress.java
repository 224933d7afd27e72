package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The progress of a Job: its status, plus the pods that the status does not count yet.
final class JobProgress {
    /// Bounds the uids in the status, and the time of one sync.
    static final int MAX_PODS_PER_SYNC = 500;

    private final KubeObject job;
    private final JobSpec spec;
    private final List<JobPod> pods;
    private final List<JobPod> active;
    private final List<JobPod> tracked;
    private final IndexSet succeededIndexes;
    private final IndexSet failedIndexes;
    private final Map<Integer, JobPod> awaitingRetry = new HashMap<>();
    private long succeeded;
    private long failed;

    JobProgress(KubeObject job, JobSpec spec, List<KubeObject> objects) {
        this.job = job;
        this.spec = spec;
        this.pods = objects.stream().map(pod -> new JobPod(pod, spec)).toList();
        this.active = pods.stream().filter(pod -> pod.object().asPod().isActive()).toList();
        this.tracked = pods.stream().filter(JobPod::isTracked).toList();
        JsonNode status = job.status();
        this.succeededIndexes =
                IndexSet.parse(status.path("completedIndexes").asText(""), spec.indexCount());
        this.failedIndexes =
                IndexSet.parse(status.path("failedIndexes").asText(""), spec.indexCount());
        tally(status);
        if (spec.backoffLimitPerIndex().isPresent()) {
            tallyFailuresPerIndex();
        }
    }

    private void tally(JsonNode status) {
        JsonNode lists = status.path("uncountedTerminatedPods");
        succeeded = status.path("succeeded").asLong() + lists.path("succeeded").size();
        failed = status.path("failed").asLong() + lists.path("failed").size();
        Set<String> listed = JobStatusWriter.uncounted(status);
        for (JobPod pod : tracked) {
            if (!pod.isValid() || listed.contains(pod.uid())) {
                continue;
            }
            if (pod.isSucceeded() && spec.indexed()) {
                // The API refuses a status in which an index has both failed and succeeded.
                if (!failedIndexes.contains(pod.index())) {
                    succeededIndexes.add(pod.index());
                }
            } else if (pod.isSucceeded()) {
                succeeded++;
            } else if (pod.countsAsFailure()) {
                failed++;
            }
        }
    }

    private void tallyFailuresPerIndex() {
        List<JobPod> failures =
                tracked.stream()
                        .filter(pod -> pod.isValid() && pod.isFailed())
                        .filter(pod -> !succeededIndexes.contains(pod.index()))
                        .sorted(Comparator.comparingLong(JobPod::attempt))
                        .toList();
        failures.stream().filter(JobPod::failsIndex).forEach(pod -> failedIndexes.add(pod.index()));
        failures.forEach(pod -> awaitingRetry.put(pod.index(), pod));
        awaitingRetry.keySet().removeIf(failedIndexes::contains);
        active.forEach(pod -> awaitingRetry.remove(pod.index()));
    }

    KubeObject job() {
        return job;
    }

    JobSpec spec() {
        return spec;
    }

    List<JobPod> pods() {
        return pods;
    }

    List<JobPod> active() {
        return active;
    }

    List<JobPod> tracked() {
        return tracked;
    }

    /// The pods that are being deleted and still run.
    List<JobPod> terminating() {
        return pods.stream()
                .filter(pod -> pod.object().isTerminating() && !pod.object().asPod().isTerminal())
                .toList();
    }

    long succeeded() {
        return spec.indexed() ? succeededIndexes.size() : succeeded;
    }

    long failed() {
        return failed;
    }

    IndexSet succeededIndexes() {
        return succeededIndexes;
    }

    IndexSet failedIndexes() {
        return failedIndexes;
    }

    /// With `backoffLimitPerIndex`, the last pod of an index that is to be tried again.
    Optional<JobPod> awaitingRetry(int index) {
        return Optional.ofNullable(awaitingRetry.get(index));
    }

    /// The pods whose finalizer is to be removed now. A pod that awaits a retry keeps it, because
    /// it holds the failure count of its index.
    ///
    /// @param all whether also those that have not finished
    List<JobPod> releasable(boolean all) {
        return tracked.stream()
                .filter(pod ->
                        all
                                || pod.isSucceeded()
                                || (pod.isFailed() && !pod.equals(awaitingRetry.get(pod.index()))))
                .limit(MAX_PODS_PER_SYNC)
                .toList();
    }
}
