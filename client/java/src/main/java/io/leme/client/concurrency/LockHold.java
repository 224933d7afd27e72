package io.leme.client.concurrency;

import io.leme.client.concurrency.KeyQueue.Place;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import java.util.concurrent.CompletableFuture;

/// A lock that this caller holds, until it is closed or [#lost].
public final class LockHold implements AutoCloseable {
    private final KeyQueue queue;
    private final Place place;

    LockHold(KeyQueue queue, Place place) {
        this.queue = queue;
        this.place = place;
    }

    /// Completes when the lock has ended or may have: it was closed, its key was deleted or can't
    /// be watched, or its [session][Session#lost] is lost.
    public CompletableFuture<Void> lost() {
        return place.loss().newFuture();
    }

    /// A condition for transactions that may change the store only while the lock is held.
    public Compare stillHeld() {
        return place.exists();
    }

    /// Greater than that of every earlier holder. Other systems can refuse a holder that comes late
    /// by comparing this number.
    public long fencingToken() {
        return place.createRevision();
    }

    /// The key of this holder.
    public ByteSequence key() {
        return place.key();
    }

    /// Releases the lock. If the store can't be reached, the session does so as soon as it can.
    @Override
    public void close() {
        queue.leave(place);
    }
}
