package io.leme.controllers.scheduler;

import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.machinery.clock.MonotonicTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.Set;

/// A pod from when the scheduler first sees it pending until it is bound or gone.
///
/// Threads: the scheduling loop.
final class QueuedPod {
    /// The highest priority first, then the oldest.
    static final Comparator<QueuedPod> ORDER =
            Comparator.<QueuedPod>comparingLong(queued -> -(long) queued.priority)
                    .thenComparing(queued -> queued.created)
                    .thenComparingLong(queued -> queued.firstVersion)
                    .thenComparing(queued -> queued.pod.key());

    private final int priority;
    private final Instant created;
    private final long firstVersion;

    PendingPod pod;

    /// The obstacles that kept the pod off the nodes in its last attempt.
    Set<Obstacle> obstacles = Set.of();

    /// Whether its victims are being deleted. It is not tried meanwhile, because it would choose
    /// further victims.
    boolean preempting;

    /// Whether a change that could help came while it was preempting.
    boolean retryAfterPreempting;

    /// How many of its attempts have ended in an error.
    int errors;

    /// In unscaled time; fixed while the pod is backing off.
    MonotonicTime backoffEnd = MonotonicTime.LONG_AGO;

    QueuedPod(PendingPod pod) {
        this.pod = pod;
        this.priority = pod.priority();
        this.created = pod.object().created();
        this.firstVersion = pod.object().resourceVersion();
    }

    boolean isBlockedBy(Obstacle obstacle) {
        return obstacles.contains(obstacle);
    }
}
