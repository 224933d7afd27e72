package io.leme.gateway.storage;

/// The required freshness of a read.
public sealed interface ReadVersion {
    /// Linearizable: the result contains every write that was acknowledged before the read.
    record MostRecent() implements ReadVersion {}

    /// Any version, usually from the cache.
    record Any() implements ReadVersion {}

    /// This revision or a later one; a revision that the store has not reached is refused after a
    /// short wait.
    record NotOlderThan(long revision) implements ReadVersion {}

    /// Exactly this revision; fails with Expired when it was compacted. For lists only.
    record Exact(long revision) implements ReadVersion {}
}
