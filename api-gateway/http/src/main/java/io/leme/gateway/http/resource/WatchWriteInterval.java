package io.leme.gateway.http.resource;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/// The minimum interval between two writes of a watch, and the size of a write.
///
/// A write costs a thread wake-up, a TLS record and a system call, much more than another event in
/// the same write. So the interval grows with the number of watches that have had an event in the
/// last second or two: close to zero with a few, 32 ms with a thousand. It also grows, to a few
/// milliseconds, while all watches together send thousands of events a second. The first event
/// after an idle time does not wait for it.
///
/// Threads: any.
final class WatchWriteInterval {
    private static final long NANOS_EACH = 32_000;
    private static final long LONGEST_NANOS = 32_000_000;

    /// Each event a second beyond the quiet rate adds to the interval, up to the longest under
    /// load.
    private static final long QUIET_EVENTS_PER_SECOND = 2_000;

    private static final long NANOS_EACH_EVENT = 2_000;
    private static final long LONGEST_UNDER_LOAD_NANOS = 6_000_000;
    private static final long SAMPLE_NANOS = 100_000_000;
    private static final long PERIOD_NANOS = 1_000_000_000;

    /// For one write of each open watch together, because a client that does not read holds it.
    private static final int ALL_WRITES_BYTES = 4 * 1024 * 1024;

    private static final int SMALLEST_WRITE_BYTES = 64 * 1024;
    private static final int LARGEST_WRITE_BYTES = 256 * 1024;

    private final LongSupplier nanoTime;
    private final AtomicInteger open = new AtomicInteger();
    private final LongAdder events = new LongAdder();
    private final AtomicLong sampledNanos;
    private volatile long underLoadNanos;

    /// The watches with an event in this period, and in the one before.
    private final AtomicInteger active = new AtomicInteger();

    private volatile int activeBefore;
    private volatile long periodStartNanos;

    WatchWriteInterval(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.sampledNanos = new AtomicLong(nanoTime.getAsLong());
        this.periodStartNanos = sampledNanos.get();
    }

    void opened() {
        open.incrementAndGet();
    }

    void closed() {
        open.decrementAndGet();
    }

    /// Returns what one watch runs for each of its events, on one thread at a time.
    Runnable newCounter() {
        return new Runnable() {
            private long countedIn = periodStartNanos - 1;

            @Override
            public void run() {
                events.increment();
                if (countedIn != periodStartNanos) {
                    countedIn = periodStartNanos;
                    active.incrementAndGet();
                }
            }
        };
    }

    /// The size at which a write takes no further event, and the next one does not wait.
    int writeBytes() {
        return Math.clamp(
                ALL_WRITES_BYTES / Math.max(1, open.get()),
                SMALLEST_WRITE_BYTES,
                LARGEST_WRITE_BYTES);
    }

    /// The current interval.
    long pauseNanos() {
        sample();
        int watches = Math.min(open.get(), Math.max(active.get(), activeBefore));
        return Math.clamp(watches * NANOS_EACH, underLoadNanos, LONGEST_NANOS);
    }

    private void sample() {
        long now = nanoTime.getAsLong();
        long last = sampledNanos.get();
        if (now - last >= SAMPLE_NANOS && sampledNanos.compareAndSet(last, now)) {
            long perSecond = events.sumThenReset() * TimeUnit.SECONDS.toNanos(1) / (now - last);
            long beyond = perSecond - QUIET_EVENTS_PER_SECOND;
            underLoadNanos = Math.clamp(beyond * NANOS_EACH_EVENT, 0, LONGEST_UNDER_LOAD_NANOS);
            if (now - periodStartNanos >= PERIOD_NANOS) {
                activeBefore = active.getAndSet(0);
                periodStartNanos = now;
            }
        }
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /// Sleeps until the next write is due.
    ///
    /// @param lastNanos the [#nanoTime] of the last write
    void await(long lastNanos) throws InterruptedException {
        long left = pauseNanos() - (nanoTime.getAsLong() - lastNanos);
        if (left > NANOS_EACH) {
            Thread.sleep(Duration.ofNanos(left));
        }
    }
}
