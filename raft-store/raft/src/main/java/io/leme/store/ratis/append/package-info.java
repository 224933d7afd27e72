/// Appends entries from any member to the log.
///
/// [RatisLog] finds the leader and submits the entry there: directly, or by a peer call. On the
/// leader `LeaderGroupCommit` joins the envelopes of all members into entries, and [LocalAppend]
/// passes them to Ratis. [NetworkDelay] measures the round trips that the schedulers of writes
/// need. A submission is repeated only while the entry is certainly in no log.
@NullMarked
package io.leme.store.ratis.append;

import org.jspecify.annotations.NullMarked;
