package io.leme.store.consensus;

/// Limits what the log needs of a small or full disk. All methods return at once.
public interface LogSpace {
    /// Bytes of the entries that were applied since the last flush began.
    long unflushedEntryBytes();

    /// Makes the state durable, so that a restart has less to replay.
    void flushState();

    /// Deletes all entries whose effects are durable, also those that are kept for members that
    /// fell behind. Only whole segments are deleted.
    void purgeDurable();
}
