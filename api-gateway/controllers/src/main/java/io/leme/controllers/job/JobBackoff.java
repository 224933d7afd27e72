package io.leme.controllers.job;

import io.leme.controllers.owner.Deadlines;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.workqueue.ExponentialBackoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The pause before a failed pod is replaced: 10 seconds, doubled for each further failure since
/// the last success, up to 10 minutes.
///
/// It is derived from the pods, so that it outlasts a restart. Only the failures of pods that were
/// deleted are kept in memory.
///
/// Threads: any, but one for each job at a time.
final class JobBackoff {
    private static final ExponentialBackoff PAUSES =
            new ExponentialBackoff(Duration.ofSeconds(10), Duration.ofMinutes(10));

    /// More failures than these do not make the pause longer.
    private static final int MAX_FAILURES = 7;

    /// Timestamps are whole seconds, and equal ones get slightly different monotonic times.
    private static final Duration SAME_SECOND = Duration.ofMillis(500);

    private final Map<NamespacedName, List<Failure>> ofDeletedPods = new ConcurrentHashMap<>();

    private record Failure(String jobUid, String podUid, MonotonicTime at) {}

    /// The end of the pause after this many failures, at least one.
    static MonotonicTime endsAt(long failures, MonotonicTime lastFailure) {
        return lastFailure.plus(PAUSES.after((int) Math.min(failures, MAX_FAILURES)));
    }

    /// The end of the pause of a job; empty if nothing has failed since the last success.
    Optional<MonotonicTime> endsAt(JobProgress progress, Deadlines deadlines) {
        List<MonotonicTime> failures = new ArrayList<>();
        remembered(progress.job()).forEach(failure -> failures.add(failure.at()));
        progress.pods().stream()
                .filter(pod -> pod.isFailed() && !pod.object().isTerminating())
                .forEach(pod -> failures.add(pod.finishedAt(deadlines)));
        if (!failures.isEmpty()) {
            progress.pods().stream()
                    .filter(JobPod::isSucceeded)
                    .map(pod -> pod.finishedAt(deadlines).minus(SAME_SECOND))
                    .max(Comparator.naturalOrder())
                    .ifPresent(success -> failures.removeIf(success::isAfter));
        }
        return failures.stream()
                .max(Comparator.naturalOrder())
                .map(last -> endsAt(failures.size(), last));
    }

    /// Notes the failed pods that are about to disappear. Those that the controller has deleted are
    /// not tracked, and are no failures.
    void remember(JobProgress progress, Deadlines deadlines) {
        KubeObject job = progress.job();
        Map<String, Failure> byPod = new LinkedHashMap<>();
        remembered(job).forEach(failure -> byPod.put(failure.podUid(), failure));
        for (JobPod pod : progress.tracked()) {
            if (pod.isFailed() && pod.object().isTerminating()) {
                byPod.putIfAbsent(
                        pod.uid(), new Failure(job.uid(), pod.uid(), pod.finishedAt(deadlines)));
            }
        }
        if (!byPod.isEmpty()) {
            ofDeletedPods.put(
                    job.key(),
                    byPod.values().stream()
                            .sorted(Comparator.comparing(Failure::at).reversed())
                            .limit(MAX_FAILURES)
                            .toList());
        }
    }

    void forgetAll() {
        ofDeletedPods.clear();
    }

    void forget(NamespacedName job) {
        ofDeletedPods.remove(job);
    }

    private Stream<Failure> remembered(KubeObject job) {
        return ofDeletedPods.getOrDefault(job.key(), List.of()).stream()
                .filter(failure -> failure.jobUid().equals(job.uid()));
    }
}
