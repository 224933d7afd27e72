package io.leme.store.consensus;

import java.io.IOException;
import java.util.List;

/// The entries that this member has applied, for a reader that follows the log. Reading takes no
/// lock of the log, and costs the apply thread nothing. Used by one thread.
public interface CommittedLog {
    /// Reads consecutive entries from disk, beginning with `first`. Their bytes are valid until the
    /// next call.
    ///
    /// @param last must be applied
    /// @param maxBytes no further entry is read when so many are reached
    /// @return nothing if this member no longer has entry `first`, or never had it
    List<CommittedEntry> read(long first, long last, int maxBytes) throws IOException;

    /// Keeps the entries after `index`, within the bounds of the log and while the disk has room.
    /// Until the first call, all are kept.
    void keepAfter(long index);
}
