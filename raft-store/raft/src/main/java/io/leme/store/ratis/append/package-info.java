/// Appends entries from any member to the log.
///
/// [RatisLog] finds the leader and submits the entry there: directly, or by a peer call. On the
/// leader [EnvelopeBatcher] joins the envelopes of all members into few entries, and [LocalAppend]
/// passes them to Ratis. [NetworkDelay] measures the round trips that their pacing needs. A
/// submission is repeated only while the entry is certainly in no log.
@NullMarked
package io.leme.store.ratis.append;

import org.jspecify.annotations.NullMarked;
