package io.leme.testbed.load;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/// Has a [LoadDriver] send a fixed number of requests in a closed loop. An instance runs once.
public final class FixedCountRun {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    /// Longer than the minute after which an API server gives up on a request.
    private static final Duration MAX_STALL = Duration.ofMinutes(2);

    private final long count;
    private final LoadDriver driver;

    /// Starts one request without blocking.
    public interface Sender {
        void start(int slot, long number, Load.Done done);
    }

    public FixedCountRun(long count, int slots, Sender sender) {
        var load = new Load.SentBy(slots, slots, sender);
        this.count = count;
        this.driver = new LoadDriver(load, new Pace.ClosedLoop(slots), Phases.ENDLESS, 0, count);
    }

    /// The slots are assigned to the connections of the load in turn.
    public static FixedCountRun of(Load load, long count, int slots) {
        int connections = load.connectionCount();
        return new FixedCountRun(
                count, slots, (slot, number, done) -> load.start(slot % connections, number, done));
    }

    /// Sends all requests, also after a failure, and measures them from the first to the last.
    public Measurement measure(Meter meter) throws InterruptedException {
        meter.start();
        start();
        awaitEnd(_ -> {});
        Measurement all = driver.stop();
        meter.stop();
        return all;
    }

    public void require(String what) throws InterruptedException {
        require(what, _ -> {});
    }

    /// Sends requests that must all succeed.
    ///
    /// @param what names the requests in an error
    /// @param progress receives the number of started requests every ten seconds
    /// @throws IllegalStateException if the server stalls, or with the first failure as its cause
    public void require(String what, LongConsumer progress) throws InterruptedException {
        driver.window.requireSuccess();
        start();
        awaitEnd(progress);
        driver.window.throwFailure(what);
    }

    /// Starts sending, for a caller that waits with [#await].
    public void start() {
        driver.start();
    }

    /// @return false if requests are still in flight after that time
    public boolean await(Duration longest) throws InterruptedException {
        return driver.awaitEnds(longest);
    }

    private void awaitEnd(LongConsumer progress) throws InterruptedException {
        AtomicLong next = driver.sequence;
        Duration stalled = Duration.ZERO;
        for (long before = next.get(); !await(PROGRESS_INTERVAL); before = next.get()) {
            progress.accept(Math.min(next.get(), count));
            stalled = next.get() == before ? stalled.plus(PROGRESS_INTERVAL) : Duration.ZERO;
            if (stalled.compareTo(MAX_STALL) >= 0) {
                throw new IllegalStateException("no response for " + stalled.toSeconds() + " s");
            }
        }
    }
}
