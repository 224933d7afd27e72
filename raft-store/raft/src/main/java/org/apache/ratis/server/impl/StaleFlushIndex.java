package org.apache.ratis.server.impl;

/// The index up to which a follower acknowledges entries at once, because they are on disk.
///
/// Ratis doesn't lower it when a follower truncates its log. The first entries that replace the
/// truncated ones would be acknowledged before they are on disk, and a crash would lose entries
/// that count as committed.
///
/// Test: `StaleFlushIndexTest`.
///
/// Threads: the one that writes the log.
///
/// @param writes Ratis' `WriteLogTasks`
record StaleFlushIndex(Object writes) {
    /// Called when the log is on disk up to `flushed` and no further.
    void lowerTo(long flushed) {
        if (RatisInternals.ACKNOWLEDGED_INDEX.getLong(writes) > flushed) {
            RatisInternals.ACKNOWLEDGED_INDEX.set(writes, flushed);
        }
    }
}
