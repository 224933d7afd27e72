package io.leme.store.consensus;

import java.util.concurrent.CompletableFuture;

/// The replicated log, for writers. Threads: any.
public interface EntryLog {
    /// Appends an entry: locally if this member leads, otherwise by forwarding it to the leader.
    /// One call never appends it twice. The outcome is what is known when the call ends; the
    /// effects of the entry can be seen when this member applies it.
    CompletableFuture<Outcome> submit(byte[] entry);

    /// Size of the largest entry that the log accepts.
    int maxEntryBytes();

    /// Time that an entry of this member spends in the network until it is committed here, as
    /// lately measured; 0 while that is not known. Never waits.
    long roundTripNanos();

    /// Completes when this member has applied all entries that were committed before the call.
    CompletableFuture<Void> caughtUp();

    sealed interface Outcome {
        /// The entry is committed.
        record Committed() implements Outcome {}

        /// The entry is certainly not in the log and never will be: it may be submitted again.
        record NotAppended(String why) implements Outcome {}

        /// The entry may be in the log: only applying it can tell.
        record Unknown(String why) implements Outcome {}
    }
}
