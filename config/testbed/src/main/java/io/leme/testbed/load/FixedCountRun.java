package io.leme.testbed.load;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// Sends a fixed number of requests, one at a time in each slot. An instance runs once.
public final class FixedCountRun {
    private static final long MAX_NANOS = 600_000_000_000L;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    /// Longer than the minute after which an API server gives up on a request.
    private static final Duration MAX_STALL = Duration.ofMinutes(2);

    private final long count;
    private final int slots;
    private final Sender sender;
    private final CountDownLatch busySlots;
    private final AtomicLong next = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> firstFailure = new AtomicReference<>();
    private @Nullable Histogram latencies;
    private volatile boolean stopsAtFailure;

    /// Starts one request without blocking.
    public interface Sender {
        void start(int slot, long number, Load.Done done);
    }

    public FixedCountRun(long count, int slots, Sender sender) {
        this.count = count;
        this.slots = slots;
        this.sender = sender;
        this.busySlots = new CountDownLatch(slots);
    }

    /// The slots are assigned to the connections of the load in turn.
    public static FixedCountRun of(Load load, long count, int slots) {
        int connections = load.connectionCount();
        return new FixedCountRun(
                count, slots, (slot, number, done) -> load.start(slot % connections, number, done));
    }

    /// Sends all requests, also after a failure, and measures them from the first to the last.
    public Measurement measure(Meter meter) throws InterruptedException {
        var nanos = new AtomicHistogram(MAX_NANOS, 3);
        latencies = nanos;
        meter.start();
        long start = System.nanoTime();
        start();
        awaitEnd(_ -> {});
        double seconds = (System.nanoTime() - start) / 1e9;
        meter.stop();
        Optional<String> first = Optional.ofNullable(firstFailure.get()).map(Throwable::toString);
        return new Measurement(count - failures.get(), seconds, nanos, failures.get(), first);
    }

    public void require(String what) throws InterruptedException {
        require(what, Runnable::run, _ -> {});
    }

    /// Sends requests that must all succeed.
    ///
    /// @param what names the requests in an error
    /// @param starter sends the first request of each slot
    /// @param progress receives the number of started requests every ten seconds
    /// @throws IllegalStateException if the server stalls, or with the first failure as its cause
    public void require(String what, Executor starter, LongConsumer progress)
            throws InterruptedException {
        stopsAtFailure = true;
        starter.execute(this::start);
        awaitEnd(progress);
        Throwable cause = firstFailure.get();
        if (cause != null) {
            throw new IllegalStateException(what + " failed: " + cause, cause);
        }
    }

    /// Starts sending, for a caller that waits with [#await].
    public void start() {
        for (int slot = 0; slot < slots; slot++) {
            new Slot(slot).startNext();
        }
    }

    /// @return false if requests are still in flight after that time
    public boolean await(Duration longest) throws InterruptedException {
        return busySlots.await(longest.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void awaitEnd(LongConsumer progress) throws InterruptedException {
        Duration stalled = Duration.ZERO;
        for (long before = next.get(); !await(PROGRESS_INTERVAL); before = next.get()) {
            progress.accept(Math.min(next.get(), count));
            stalled = next.get() == before ? stalled.plus(PROGRESS_INTERVAL) : Duration.ZERO;
            if (stalled.compareTo(MAX_STALL) >= 0) {
                throw new IllegalStateException("no response for " + stalled.toSeconds() + " s");
            }
        }
    }

    private final class Slot implements Load.Done {
        private final int index;
        private long startedAt;

        Slot(int index) {
            this.index = index;
        }

        void startNext() {
            long number = next.getAndIncrement();
            if (number >= count || (stopsAtFailure && failures.get() > 0)) {
                busySlots.countDown();
            } else {
                startedAt = System.nanoTime();
                sender.start(index, number, this);
            }
        }

        @Override
        public void succeeded() {
            if (latencies != null) {
                latencies.recordValue(Math.clamp(System.nanoTime() - startedAt, 1, MAX_NANOS));
            }
            startNext();
        }

        @Override
        public void failed(Throwable cause) {
            firstFailure.compareAndSet(null, cause);
            failures.incrementAndGet();
            startNext();
        }
    }
}
