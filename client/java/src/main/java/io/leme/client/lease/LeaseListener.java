package io.leme.client.lease;

import io.leme.client.error.StoreException;

/// Receives the renewals of a lease, and its loss. Calls are made one at a time.
public interface LeaseListener {
    /// The store has renewed the lease.
    default void onRenewed(long ttlSeconds) {}

    /// The lease has expired or may have: the store does not know it, no renewal succeeded within
    /// its time to live, or the client was closed. Renewals have ended, and the keys of the lease
    /// may be deleted.
    void onLost(StoreException cause);
}
