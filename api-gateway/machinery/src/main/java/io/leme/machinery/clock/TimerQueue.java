package io.leme.machinery.clock;

import java.time.Duration;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The scheduled actions of one clock.
///
/// Threads: any. The actions run on the thread of the [ClusterClock], and must not block.
public final class TimerQueue implements Timers {
    private final Supplier<MonotonicTime> source;
    private final Runnable firstChanged;
    private final NavigableSet<Entry> timers =
            new TreeSet<>(
                    Comparator.<Entry, MonotonicTime>comparing(timer -> timer.due)
                            .thenComparingLong(timer -> timer.number));
    private long scheduled;

    private final class Entry implements Timer {
        private final MonotonicTime due;
        private final long number;
        private final Runnable action;

        private Entry(MonotonicTime due, long number, Runnable action) {
            this.due = due;
            this.number = number;
            this.action = action;
        }

        @Override
        public MonotonicTime due() {
            return due;
        }

        @Override
        public void cancel() {
            synchronized (timers) {
                timers.remove(this);
            }
        }
    }

    TimerQueue(Supplier<MonotonicTime> source, Runnable firstChanged) {
        this.source = source;
        this.firstChanged = firstChanged;
    }

    @Override
    public MonotonicTime now() {
        return source.get();
    }

    @Override
    public Timer schedule(MonotonicTime due, Runnable action) {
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
                    : Optional.of(now().until(timers.first().due));
        }
    }

    void runDue() {
        MonotonicTime now = now();
        for (Entry timer = takeDue(now); timer != null; timer = takeDue(now)) {
            timer.action.run();
        }
    }

    private @Nullable Entry takeDue(MonotonicTime now) {
        synchronized (timers) {
            return timers.isEmpty() || timers.first().due.isAfter(now) ? null : timers.pollFirst();
        }
    }
}
