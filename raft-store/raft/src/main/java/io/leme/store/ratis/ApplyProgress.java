package io.leme.store.ratis;

import java.time.Duration;
import java.util.function.LongSupplier;

/// A number that grows while the apply thread advances: with each entry, and within one long entry
/// with the processor time that the thread takes. An entry that takes more than [#MAX_ENTRY_TIME]
/// counts as an endless loop.
///
/// Threads: one at a time.
final class ApplyProgress implements LongSupplier {
    private static final Duration MAX_ENTRY_TIME = Duration.ofMinutes(10);

    /// More than a thread takes that only wakes up to wait again.
    private static final Duration MIN_STEP = Duration.ofMillis(5);

    private final LongSupplier appliedIndex;
    private final LongSupplier processorNanos;
    private long index = Long.MIN_VALUE;
    private long entryBeganNanos;
    private long lastNanos;
    private long steps;

    ApplyProgress(LongSupplier appliedIndex, LongSupplier processorNanos) {
        this.appliedIndex = appliedIndex;
        this.processorNanos = processorNanos;
    }

    @Override
    public long getAsLong() {
        long applied = appliedIndex.getAsLong();
        long nanos = processorNanos.getAsLong();
        if (applied != index) {
            index = applied;
            entryBeganNanos = nanos;
            steps++;
        } else if (nanos - lastNanos >= MIN_STEP.toNanos()
                && nanos - entryBeganNanos <= MAX_ENTRY_TIME.toNanos()) {
            steps++;
        }
        lastNanos = nanos;
        return steps;
    }
}
