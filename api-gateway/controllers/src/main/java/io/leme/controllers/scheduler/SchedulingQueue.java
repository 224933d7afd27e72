package io.leme.controllers.scheduler;

import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.workqueue.ExponentialBackoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The pending pods. Each is ready for an attempt, waiting for a change, backing off after an
/// error, or taken by the loop.
///
/// A change is noted as a hint: a predicate that says whether it could help a waiting pod. Hints
/// are evaluated in queue order, each pod just before its attempt. So when room for one pod becomes
/// free, only the first of a thousand waiting pods is tried: for the others, the hint finds the
/// room taken.
///
/// Threads: the scheduling loop.
final class SchedulingQueue {
    /// More hints than this are replaced by one that lets all pods try.
    private static final int MAX_HINTS = 256;

    private static final ExponentialBackoff PAUSES =
            new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

    private final Map<NamespacedName, QueuedPod> all = new HashMap<>();
    private final NavigableSet<QueuedPod> ready = new TreeSet<>(QueuedPod.ORDER);
    private final NavigableSet<QueuedPod> waiting = new TreeSet<>(QueuedPod.ORDER);
    private final NavigableSet<QueuedPod> backingOff =
            new TreeSet<>(
                    Comparator.<QueuedPod, MonotonicTime>comparing(queued -> queued.backoffEnd)
                            .thenComparing(QueuedPod.ORDER));

    /// The hints of the present pass over the waiting pods, and those for the next pass.
    private List<Predicate<QueuedPod>> hints = List.of();

    private List<Predicate<QueuedPod>> nextHints = new ArrayList<>();
    private @Nullable QueuedPod lastTested;

    Optional<QueuedPod> get(NamespacedName key) {
        return Optional.ofNullable(all.get(key));
    }

    List<NamespacedName> keys() {
        return List.copyOf(all.keySet());
    }

    void add(PendingPod pod) {
        var queued = new QueuedPod(pod);
        all.put(pod.key(), queued);
        ready.add(queued);
    }

    void remove(QueuedPod queued) {
        all.remove(queued.pod.key());
        take(queued);
    }

    void await(QueuedPod queued, Set<Obstacle> obstacles) {
        queued.obstacles = obstacles;
        waiting.add(queued);
    }

    /// Makes a waiting pod ready.
    void retry(QueuedPod queued) {
        if (queued.preempting) {
            queued.retryAfterPreempting = true;
        } else if (waiting.remove(queued)) {
            ready.add(queued);
        }
    }

    void endPreempting(QueuedPod queued) {
        queued.preempting = false;
        if (queued.retryAfterPreempting) {
            queued.retryAfterPreempting = false;
            retry(queued);
        }
    }

    void backOff(QueuedPod queued, MonotonicTime now) {
        take(queued);
        queued.backoffEnd = now.plus(PAUSES.after(++queued.errors));
        backingOff.add(queued);
    }

    Optional<MonotonicTime> nextBackoffEnd() {
        return backingOff.isEmpty() ? Optional.empty() : Optional.of(backingOff.first().backoffEnd);
    }

    void hint(Predicate<QueuedPod> mayHelp) {
        if (nextHints.size() == MAX_HINTS) {
            nextHints = new ArrayList<>(List.of(_ -> true));
        } else if (!waiting.isEmpty()) {
            nextHints.add(mayHelp);
        }
    }

    /// Takes the first pod that is worth an attempt.
    @Nullable QueuedPod poll(MonotonicTime now) {
        while (!backingOff.isEmpty() && !backingOff.first().backoffEnd.isAfter(now)) {
            ready.add(backingOff.removeFirst());
        }
        while (!hints.isEmpty() || !nextHints.isEmpty()) {
            if (hints.isEmpty()) {
                hints = nextHints;
                nextHints = new ArrayList<>();
            }
            if (continuePass()) {
                break;
            }
            hints = List.of();
            lastTested = null;
        }
        return ready.pollFirst();
    }

    /// Tests the waiting pods that come before the first ready pod.
    ///
    /// @return false if the pass has reached the last waiting pod
    private boolean continuePass() {
        for (QueuedPod queued : lastTested == null ? waiting : waiting.tailSet(lastTested, false)) {
            if (!ready.isEmpty() && QueuedPod.ORDER.compare(ready.first(), queued) < 0) {
                return true;
            }
            lastTested = queued;
            if (isHinted(queued)) {
                retry(queued);
                if (!queued.preempting) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isHinted(QueuedPod queued) {
        for (Predicate<QueuedPod> hint : hints) {
            if (hint.test(queued)) {
                return true;
            }
        }
        return false;
    }

    private void take(QueuedPod queued) {
        ready.remove(queued);
        waiting.remove(queued);
        backingOff.remove(queued);
    }
}
