package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.wire.rpc.StatusResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// How much of the store's quota is left to the keys of all namespaces. The last eighth is kept for
/// objects. It asks the store, so what other gateways write counts too.
///
/// Threads: any.
final class StoreRoom {
    /// What etcd has unless it is told otherwise. It reports its quota only from 3.6 on.
    private static final long ETCD_QUOTA_BYTES = 2L << 30;

    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Supplier<StatusResponse> status;
    private final LongSupplier nanoTime;
    private final ReentrantLock asking = new ReentrantLock();
    private volatile @Nullable Reading last;

    /// @param freeBytes for keys; unlimited if the store reports no quota, and then never read
    ///   again
    /// @param written through this gateway since
    record Reading(long quotaBytes, long freeBytes, long nanos, AtomicLong written) {
        long leftBytes() {
            return freeBytes - written.get();
        }
    }

    StoreRoom(Supplier<StatusResponse> status, LongSupplier nanoTime) {
        this.status = status;
        this.nanoTime = nanoTime;
    }

    /// One caller at a time renews a reading that is old, and the others go on with that.
    Reading current() {
        Reading known = last;
        if (known == null) {
            known = read();
            last = known;
        } else if (known.freeBytes() < Long.MAX_VALUE
                && nanoTime.getAsLong() - known.nanos() >= MAX_AGE_NANOS
                && asking.tryLock()) {
            try {
                known = read();
                last = known;
            } finally {
                asking.unlock();
            }
        }
        return known;
    }

    private Reading read() {
        long quota = ETCD_QUOTA_BYTES;
        long free = Long.MAX_VALUE;
        try {
            StatusResponse now = status.get();
            if (now.getDbSizeQuota() > 0) {
                quota = now.getDbSizeQuota();
                free = quota / 8 * 7 - now.getDbSizeInUse();
            } else if (!now.getVersion().matches("3\\.[0-6]\\..*")) {
                quota = Long.MAX_VALUE;
            }
        } catch (StoreException failure) {
            // With users, etcd tells only root.
            if (failure.family() != ErrorFamily.REJECTED) {
                throw failure;
            }
        }
        return new Reading(quota, free, nanoTime.getAsLong(), new AtomicLong());
    }
}
