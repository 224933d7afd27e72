package io.leme.bench.gateway;

import io.leme.bench.load.Load;
import io.leme.bench.load.Measurement;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.ConcurrentHistogram;

/// Sends a fixed number of requests, one at a time on each connection, and measures them from the
/// first to the last.
public final class FixedCountRun {
    private static final long MAX_NANOS = 600_000_000_000L;
    private static final int TIMEOUT_SECONDS = 600;

    private final Load load;
    private final long count;
    private final AtomicLong next = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicReference<Optional<String>> firstFailure =
            new AtomicReference<>(Optional.empty());
    private final ConcurrentHistogram latencies = new ConcurrentHistogram(MAX_NANOS, 3);
    private final Semaphore ended = new Semaphore(0);

    public FixedCountRun(Load load, long count) {
        this.load = load;
        this.count = count;
    }

    public Measurement run() throws InterruptedException {
        long start = System.nanoTime();
        for (int connection = 0; connection < load.connectionCount(); connection++) {
            startNext(connection);
        }
        if (!ended.tryAcquire(load.connectionCount(), TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("requests were still open after ten minutes");
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        return new Measurement(
                count - failures.get(), seconds, latencies, failures.get(), firstFailure.get());
    }

    /// Runs requests that all have to succeed.
    ///
    /// @param what they are, for the message of a failure
    public void require(String what) throws IOException, InterruptedException {
        Measurement measured = run();
        if (measured.firstFailure().isPresent()) {
            throw new IOException(
                    "%s: %d failed, first: %s"
                            .formatted(what, measured.failures(), measured.firstFailure().get()));
        }
    }

    private void startNext(int connection) {
        long number = next.getAndIncrement();
        if (number >= count) {
            ended.release();
            return;
        }
        long startedAt = System.nanoTime();
        load.start(
                connection,
                number,
                Load.Done.of(
                        () -> {
                            latencies.recordValue(
                                    Math.clamp(System.nanoTime() - startedAt, 1, MAX_NANOS));
                            startNext(connection);
                        },
                        cause -> {
                            failures.incrementAndGet();
                            firstFailure.compareAndSet(
                                    Optional.empty(), Optional.of(String.valueOf(cause)));
                            startNext(connection);
                        }));
    }
}
