package io.leme.store.mvcc.revision;

import io.leme.store.command.CommandAuthor;

/// When a revision was made, and by whom. Revisions have stamps from format 3 on.
///
/// @param timeMillis since 1970; never less than that of an earlier revision
/// @param historyBytes the bytes of history in all stamped revisions up to and including this one,
///   whether they are compacted or not. The history between two revisions is the difference.
public record RevisionStamp(
        long revision, long timeMillis, CommandAuthor author, long historyBytes) {
    /// About what the rows of an event take besides one copy of its key and value. Frozen, because
    /// all members must reach the same sums.
    private static final int EVENT_OVERHEAD_BYTES = 64;

    /// Whether [#timeMillis] tells only when a standby has received the revision.
    public boolean isLate() {
        return author.delayMillis() > 0;
    }

    /// Whether the revision may have existed at a time.
    public boolean mayPrecede(long millis) {
        return timeMillis - author.delayMillis() <= millis;
    }

    /// What an event adds to [#historyBytes]. A revision also adds its encoded author.
    public static long bytesOf(Event event) {
        return (long) EVENT_OVERHEAD_BYTES
                + event.kv().key().length()
                + event.kv().value().length();
    }
}
