/// Group commit: many commands share one log entry, because an entry has a fixed cost, a sync and a
/// round of messages on every member.
///
/// [GroupCommit] handles every write: it queues a command, encodes a *batch* of them into one
/// *envelope*, submits that to the [io.leme.store.consensus.EntryLog], and completes the callers
/// when this member has applied the entry. Each command keeps its own result and error.
///
/// - An entry that may be in the log is never submitted again.
/// - One lock guards the queue and the entries in flight. It is not held while an entry is encoded
///   or submitted, or a caller completed.
/// - [WriteScheduler] decides when commands leave. A single caller is never delayed.
///
/// The leader batches the envelopes of all members once more ([LeaderGroupCommit]).
@NullMarked
package io.leme.store.consensus.groupcommit;

import org.jspecify.annotations.NullMarked;
