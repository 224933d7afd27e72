package io.leme.store.archive.format;

/// A part of a timeline in which the cluster's clock was seen to run steadily. Within it, the times
/// of entries tell which of them precede a moment. Between two runs the clock has jumped, or nobody
/// has read it.
///
/// @param firstIndex the last entry before the run
/// @param lastIndex its last entry; `firstIndex` if it has none
/// @param afterJump whether the clock is known to have jumped to `fromMillis`
public record ClockRun(
        long firstIndex, long lastIndex, long fromMillis, long toMillis, boolean afterJump) {
    /// Smaller steps of the time are those of slow writes, and of clocks that differ a little.
    public static final long TOLERANCE_MILLIS = 10_000;

    /// A run without entries, of a single reading of the clock.
    public static ClockRun at(long index, long millis) {
        return new ClockRun(index, index, millis, millis, false);
    }

    public boolean contains(long millis) {
        return fromMillis <= millis && millis <= toMillis;
    }

    /// Whether this run begins at a time that the one before it had passed.
    public boolean goesBackFrom(ClockRun previous) {
        return fromMillis < previous.toMillis - TOLERANCE_MILLIS;
    }

    ClockRun extendedTo(long index, long millis) {
        return new ClockRun(firstIndex, index, fromMillis, Math.max(toMillis, millis), afterJump);
    }
}
