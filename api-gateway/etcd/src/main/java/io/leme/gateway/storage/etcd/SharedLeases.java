package io.leme.gateway.storage.etcd;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/// Gives keys a time to live. As in kube-apiserver, keys that are written at about the same time
/// share a lease, which is granted a little longer for that, because a grant is a write of its own.
///
/// Thread-safe.
final class SharedLeases {
    /// The keys of a lease are deleted in one transaction, which has to stay small.
    static final int MAX_KEYS = 1000;

    /// A key lives at most a twentieth longer than it should.
    private static final int LONGEST_REUSE_DIVISOR = 20;

    private final LongUnaryOperator grant;
    private final LongSupplier nanos;
    private final long ttlSeconds;
    private final long reuseSeconds;
    private final ReentrantLock lock = new ReentrantLock();

    /// 0 for none.
    private long lease;

    private long grantedNanos;
    private int keys;

    /// @param grant returns the id of a new lease for a number of seconds
    SharedLeases(LongUnaryOperator grant, LongSupplier nanos, Duration ttl, Duration reuse) {
        this.grant = grant;
        this.nanos = nanos;
        this.ttlSeconds = Math.max(1, ttl.toSeconds());
        this.reuseSeconds = Math.min(reuse.toSeconds(), ttlSeconds / LONGEST_REUSE_DIVISOR);
    }

    /// The lease for one more write.
    long next() {
        lock.lock();
        try {
            long now = nanos.getAsLong();
            if (lease == 0
                    || keys == MAX_KEYS
                    || now - grantedNanos >= TimeUnit.SECONDS.toNanos(reuseSeconds)) {
                lease = grant.applyAsLong(ttlSeconds + reuseSeconds);
                grantedNanos = now;
                keys = 0;
            }
            keys++;
            return lease;
        } finally {
            lock.unlock();
        }
    }

    /// Stops giving out a lease that the store does not know, as after a restore.
    void forget(long lost) {
        lock.lock();
        try {
            if (lease == lost) {
                lease = 0;
            }
        } finally {
            lock.unlock();
        }
    }
}
