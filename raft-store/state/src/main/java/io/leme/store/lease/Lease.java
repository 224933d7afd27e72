package io.leme.store.lease;

/// A granted lease.
///
/// @param ttlSeconds granted time to live
/// @param importedSeconds the time that it had left in the etcd from which it was imported (etcd:
///   `RemainingTTL`), or 0
public record Lease(long id, long ttlSeconds, long importedSeconds) {
    public Lease(long id, long ttlSeconds) {
        this(id, ttlSeconds, 0);
    }
}
