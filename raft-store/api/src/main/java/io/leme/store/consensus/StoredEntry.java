package io.leme.store.consensus;

import java.nio.ByteBuffer;
import java.util.List;

/// An entry as it is read from the files of a log. It need not be committed.
public sealed interface StoredEntry {
    LogPosition position();

    /// @param envelopes the encoded envelopes of the entry
    record Commands(LogPosition position, ByteBuffer envelopes) implements StoredEntry {}

    /// Raft's members. Each leader begins its term with such an entry.
    ///
    /// @param oldVoters those before a change that is under way (joint consensus); otherwise none
    record Configuration(
            LogPosition position, List<Long> voters, List<Long> learners, List<Long> oldVoters)
            implements StoredEntry {}
}
