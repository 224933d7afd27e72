package io.leme.machinery.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The scheduled actions of one clock.
///
/// Threads: any. The actions run on the thread of the [ClusterClock], and must not block.
public final class TimerQueue implements Timers {
    private final InstantSource source;
    private final Runnable firstChanged;
    private final NavigableSet<Entry> timers =
            new TreeSet<>(
                    Comparator.<Entry, Instant>comparing(timer -> timer.due)
                            .thenComparingLong(timer -> timer.number));
    private long scheduled;

    private final class Entry implements Timer {
        private final Instant due;
        private final long number;
        private final Runnable action;

        private Entry(Instant due, long number, Runnable action) {
            this.due = due;
            this.number = number;
            this.action = action;
        }

        @Override
        public Instant due() {
            return due;
        }

        @Override
        public void cancel() {
            synchronized (timers) {
                timers.remove(this);
            }
        }
    }

    TimerQueue(InstantSource source, Runnable firstChanged) {
        this.source = source;
        this.firstChanged = firstChanged;
    }

    @Override
    public Instant instant() {
        return source.instant();
    }

    @Override
    public Timer schedule(Instant due, Runnable action) {
        synchronized (timers) {
            var timer = new Entry(due, scheduled++, action);
            timers.add(timer);
            if (timers.first().number == timer.number) {
                firstChanged.run();
            }
            return timer;
        }
    }

    /// The time until the first timer is due; negative if it is overdue.
    Optional<Duration> untilNext() {
        synchronized (timers) {
            return timers.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Duration.between(instant(), timers.first().due));
        }
    }

    void runDue() {
        Instant now = instant();
        for (Entry timer = takeDue(now); timer != null; timer = takeDue(now)) {
            timer.action.run();
        }
    }

    private @Nullable Entry takeDue(Instant now) {
        synchronized (timers) {
            return timers.isEmpty() || timers.first().due.isAfter(now) ? null : timers.pollFirst();
        }
    }
}
