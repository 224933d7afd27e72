package io.leme.store.mvcc.compaction;

import io.leme.store.base.Histogram;
import io.leme.store.base.Ticker;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/// Statistics of the sweeps since the start of this member. Threads: one sweeps, any may read.
public final class CompactionStats {
    private static final double FIRST_MILLIS = 100;
    private static final int BUCKETS = 14;

    private final Ticker ticker = Ticker.SYSTEM;
    private final InstantSource clock = InstantSource.system();
    private final LongAdder removed = new LongAdder();
    private final Histogram millis = new Histogram(FIRST_MILLIS, BUCKETS);
    private volatile long lastSeconds;
    private long startNanos;

    void started() {
        startNanos = ticker.nanos();
    }

    void removed(long versions) {
        removed.add(versions);
    }

    /// A sweep that had something to remove has ended.
    void ended() {
        double elapsedNanos = ticker.nanos() - startNanos;
        millis.record(elapsedNanos / TimeUnit.MILLISECONDS.toNanos(1));
        lastSeconds = clock.instant().getEpochSecond();
    }

    /// Number of removed versions.
    public long removed() {
        return removed.sum();
    }

    /// Durations of complete sweeps, including the pauses between their steps.
    public Histogram millis() {
        return millis;
    }

    /// Time when the last sweep ended, in seconds since 1970; 0 if there was none.
    public long lastSeconds() {
        return lastSeconds;
    }
}
