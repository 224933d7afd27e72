package io.leme.client.concurrency;

import io.leme.client.kv.ByteSequence;
import java.time.Duration;
import java.util.Optional;

/// A lock that one caller holds at a time, across all processes. Callers get it in the order of
/// their requests, also if they are threads with the same session.
public final class DistributedLock {
    private final KeyQueue queue;

    DistributedLock(KeyQueue queue) {
        this.queue = queue;
    }

    /// Waits for the lock.
    ///
    /// @throws io.leme.client.error.StoreException `LEASE_NOT_FOUND` if the session is lost, or the
    ///   key of this caller is deleted
    public LockHold acquire() throws InterruptedException {
        return acquire(WaitDeadline.NO_TIMEOUT).orElseThrow();
    }

    /// Waits for the lock for a limited time, with a duration of 0 not at all. If the store is
    /// slow, it takes at most one request timeout longer.
    ///
    /// @return empty if others had it all the time
    /// @throws io.leme.client.error.StoreException `LEASE_NOT_FOUND` if the session is lost, or the
    ///   key of this caller is deleted
    public Optional<LockHold> acquire(Duration timeout) throws InterruptedException {
        return queue.enter(ByteSequence.empty(), timeout).map(place -> new LockHold(queue, place));
    }
}
