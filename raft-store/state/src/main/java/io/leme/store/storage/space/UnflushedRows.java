package io.leme.store.storage.space;

/// The rows of the state that are in memory only. A start after a crash writes them again.
public interface UnflushedRows {
    long NO_LIMIT = Long.MAX_VALUE;

    /// Their approximate size.
    long unflushedBytes();

    /// From now on, applying waits for a flush whenever they are larger than `bytes`.
    void limitUnflushed(long bytes);
}
