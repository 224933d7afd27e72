package io.leme.testbed.load;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/// Records the operations between the end of the warm-up and the end of the measurement, and all
/// failures. Thread-safe; each platform thread has its own histogram, so that threads share no
/// data.
public final class MeasurementWindow {
    private static final long MAX_NANOS = 600_000_000_000L;

    /// By the id of the thread. Virtual threads share 0, because each operation may have a new one.
    private final Map<Long, Recorder> recorders = new ConcurrentHashMap<>();

    private final LongAdder failures = new LongAdder();
    private final AtomicReference<@Nullable Throwable> firstFailure = new AtomicReference<>();
    private volatile long opensAt = System.nanoTime();
    private volatile long closesAt = opensAt;
    private volatile long endsAt = opensAt;
    private volatile boolean requiresSuccess;

    /// Begins the warm-up now. Nothing is recorded before this call.
    public void open(Phases phases) {
        opensAt = System.nanoTime() + phases.warmUp().toNanos();
        closesAt = opensAt + phases.measure().toNanos();
        endsAt = closesAt;
    }

    /// Ends the measured time now, unless it is over. Operations in flight are still recorded.
    public void end() {
        long now = System.nanoTime();
        if (!isClosed(now)) {
            endsAt = now;
        }
    }

    /// Records no latencies, and ends at the first failure.
    void requireSuccess() {
        requiresSuccess = true;
    }

    boolean isClosed(long now) {
        return now - endsAt >= 0;
    }

    long opensAt() {
        return opensAt;
    }

    long closesAt() {
        return closesAt;
    }

    /// Records an operation that was due at `startedAt` and ended at `now`.
    public void succeeded(long startedAt, long now) {
        if (!requiresSuccess && now - opensAt >= 0 && now - closesAt <= 0) {
            Thread thread = Thread.currentThread();
            long id = thread.isVirtual() ? 0 : thread.threadId();
            Recorder own = recorders.computeIfAbsent(id, _ -> new Recorder(MAX_NANOS, 3));
            own.recordValue(Math.clamp(now - startedAt, 1, MAX_NANOS));
        }
    }

    public void failed(Throwable cause) {
        failures.increment();
        firstFailure.compareAndSet(null, cause);
        if (requiresSuccess) {
            end();
        }
    }

    /// @throws IllegalStateException with the first failure as its cause, if there was one
    public void throwFailure(String what) {
        Throwable cause = firstFailure.get();
        if (cause != null) {
            throw new IllegalStateException(what + " failed: " + cause, cause);
        }
    }

    public Optional<String> firstFailure() {
        return Optional.ofNullable(firstFailure.get())
                .map(cause ->
                        cause + (cause.getCause() == null ? "" : " (" + cause.getCause() + ")"));
    }

    /// Called once.
    public Measurement result() {
        Histogram all = new Histogram(MAX_NANOS, 3);
        recorders.values().forEach(recorder -> all.add(recorder.getIntervalHistogram()));
        double seconds = (endsAt - opensAt) / 1e9;
        return new Measurement(all.getTotalCount(), seconds, all, failures.sum(), firstFailure());
    }
}
