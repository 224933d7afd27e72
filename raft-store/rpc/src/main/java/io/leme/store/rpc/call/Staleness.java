package io.leme.store.rpc.call;

/// What a member knows about the age of its data. Only that of a standby can be stale while it has
/// a leader.
public enum Staleness {
    CURRENT,
    /// Changes of the source may not arrive.
    BEHIND,
    /// Users have changed at the source in an unknown way, so nobody may read.
    USERS_OUTDATED
}
