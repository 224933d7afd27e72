package io.leme.testbed.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;

/// Records the operations between the end of the warm-up and the end of the measurement.
///
/// The operations of one connection are recorded by one thread at a time, its network thread, and
/// connections share no data. [#failed] may be called on any thread.
public final class MeasurementWindow {
    private static final long MAX_NANOS = 600_000_000_000L;

    private final long opensAt;
    private final long closesAt;
    private final List<SingleWriterRecorder> recorders = new ArrayList<>();
    private final LongAdder failures = new LongAdder();
    private final AtomicReference<Optional<String>> firstFailure =
            new AtomicReference<>(Optional.empty());

    private volatile boolean ended;

    public MeasurementWindow(long startNanos, Phases phases, int connectionCount) {
        this.opensAt = startNanos + phases.warmUp().toNanos();
        this.closesAt = opensAt + phases.measure().toNanos();
        for (int i = 0; i < connectionCount; i++) {
            recorders.add(new SingleWriterRecorder(MAX_NANOS, 3));
        }
    }

    boolean isClosed(long now) {
        return ended || now - closesAt >= 0;
    }

    /// Closes the window early.
    void end() {
        ended = true;
    }

    long opensAt() {
        return opensAt;
    }

    long closesAt() {
        return closesAt;
    }

    /// Records an operation that was due at `startedAt` and ended at `now`.
    public void succeeded(int connection, long startedAt, long now) {
        if (now - opensAt < 0 || now - closesAt > 0) {
            return;
        }
        recorders.get(connection).recordValue(Math.clamp(now - startedAt, 1, MAX_NANOS));
    }

    public void failed(Throwable cause) {
        failures.increment();
        if (firstFailure.get().isEmpty()) {
            firstFailure.compareAndSet(Optional.empty(), Optional.of(text(cause)));
        }
    }

    private static String text(Throwable cause) {
        Throwable nestedCause = cause.getCause();
        return nestedCause == null ? cause.toString() : cause + " (" + nestedCause + ")";
    }

    public Measurement result() {
        Histogram all = new Histogram(MAX_NANOS, 3);
        for (SingleWriterRecorder recorder : recorders) {
            all.add(recorder.getIntervalHistogram());
        }
        double seconds = (closesAt - opensAt) / 1e9;
        return new Measurement(
                all.getTotalCount(), seconds, all, failures.sum(), firstFailure.get());
    }
}
