package io.leme.store.service;

import io.leme.store.base.Bytes;
import io.leme.store.base.Ticker;
import io.leme.store.command.LimitedSpace;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/// Limits the bytes that key spaces put through this member, because each replaced value stays in
/// the state until it is compacted. Each space has a leaky bucket that empties in that time. All
/// spaces together leave the last eighth of the store's quota to other keys.
///
/// Threads: any.
public final class RewriteLimit {
    /// Two rounds of a gateway's compaction at the default interval.
    private static final long PERIOD_NANOS = Duration.ofMinutes(10).toNanos();

    /// The period of measurements while no space writes, because each visits all files.
    private static final long IDLE_NANOS = Duration.ofSeconds(5).toNanos();

    /// The multiple of its limit of bytes that a space may put in that period.
    private static final int REWRITES = 16;

    /// A space with a lower limit may put as much as one with this.
    private static final long LEAST_LIMIT_BYTES = 256L << 20;

    /// The size of the state grows in steps of two blocks of the engine's memtables.
    private static final long STEP_BYTES = 8 << 20;

    /// A small value is in its key's row, in its event, and at last among the replaced versions.
    private static final int COPIES = 3;

    private final long quotaBytes;
    private final LongSupplier usedBytes;
    private final Ticker ticker;

    /// Empty ones are removed at the next measurement.
    private final Map<Bytes, Bucket> buckets = new HashMap<>();

    private long measuredNanos;
    private long freeBytes;

    /// What all spaces have taken since the last measurement.
    private long unmeasuredBytes;

    private static final class Bucket {
        double capacityBytes;
        double bytes;
    }

    /// @param quotaBytes negative for no limit
    public RewriteLimit(long quotaBytes, LongSupplier usedBytes, Ticker ticker) {
        this.quotaBytes = quotaBytes < 0 ? Long.MAX_VALUE : quotaBytes;
        this.usedBytes = usedBytes;
        this.ticker = ticker;
        this.measuredNanos = ticker.nanos() - IDLE_NANOS;
        measure();
    }

    /// Measures the state, and drains the buckets. Has to be called several times a second.
    public void measure() {
        if (!isDue()) {
            return;
        }
        long used = usedBytes.getAsLong();
        synchronized (this) {
            double periods = (double) (ticker.nanos() - measuredNanos) / PERIOD_NANOS;
            measuredNanos = ticker.nanos();
            freeBytes = quotaBytes / 8 * 7 - used;
            unmeasuredBytes = 0;
            buckets.values().forEach(bucket -> bucket.bytes -= bucket.capacityBytes * periods);
            buckets.values().removeIf(bucket -> bucket.bytes <= 0);
        }
    }

    private synchronized boolean isDue() {
        return !buckets.isEmpty() || ticker.nanos() - measuredNanos >= IDLE_NANOS;
    }

    /// @throws StoreErrorException if the space may not put so much now
    synchronized void take(LimitedSpace space, long bytes) {
        Bucket bucket = buckets.computeIfAbsent(space.prefix(), _ -> new Bucket());
        double limit = (double) Math.max(space.limits().bytes(), LEAST_LIMIT_BYTES);
        bucket.capacityBytes = Math.min(REWRITES * limit, quotaBytes / 4.0);
        if (bucket.bytes + bytes > bucket.capacityBytes) {
            throw new StoreErrorException(StoreError.TOO_MANY_REWRITES);
        }
        // A space may take only half of what is left, so all together can't fill the store. One
        // that writes much also leaves a margin, because the size of the state is an estimate.
        double margin =
                bucket.bytes + bytes > quotaBytes / 1024.0
                        ? Math.max(quotaBytes / 16, STEP_BYTES)
                        : 0;
        if (bucket.bytes + bytes > (freeBytes - COPIES * unmeasuredBytes - margin) / 2) {
            throw new StoreErrorException(StoreError.NO_ROOM_FOR_SPACES);
        }
        bucket.bytes += bytes;
        unmeasuredBytes += bytes;
    }

    /// For a write that has put nothing.
    synchronized void giveBack(LimitedSpace space, long bytes) {
        unmeasuredBytes = Math.max(0, unmeasuredBytes - bytes);
        Bucket bucket = buckets.get(space.prefix());
        if (bucket != null) {
            bucket.bytes = Math.max(0, bucket.bytes - bytes);
        }
    }
}
