package io.leme.store.archive.restore;

/// The moment that a restore is asked for.
public sealed interface RestorePoint {
    /// The last state in the archive.
    record End() implements RestorePoint {}

    /// The state after the last revision that is not later than this time.
    record AtTime(long millis) implements RestorePoint {}

    /// The state right after the command that has made the revision.
    record AtRevision(long revision) implements RestorePoint {}
}
