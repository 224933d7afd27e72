package io.leme.store.consensus;

import java.util.concurrent.CompletableFuture;

/// Makes reads linearizable (etcd: ReadIndex).
public interface ReadIndex {
    /// Completes when this member has applied everything that was committed at the time of the
    /// call. A quorum has confirmed that after the call. Fails with
    /// [io.leme.store.error.StoreErrorException]: TIMEOUT, NO_LEADER, STOPPED.
    CompletableFuture<Void> await();

    /// Completes when a quorum has confirmed, after the call, that this member leads; otherwise
    /// fails with NOT_LEADER. For work that only the leader may do, such as lease renewals. Does
    /// not wait for the applied index.
    CompletableFuture<Void> confirmLeadership();
}
