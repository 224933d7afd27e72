/// Log replication from the leader to a follower, on both sides.
///
/// The leader has an [InlineLogAppender] for each follower, which sends entries and heartbeats, and
/// tells of commits ([CommitNotifier]). On the follower, an [AppendService] passes them to Ratis.
/// Both run on the thread that has appended an entry or read a message, and hand work that may
/// block to another thread.
///
/// Some classes here close a gap of Ratis. Each says what would go wrong without it, and which test
/// shows that.
@NullMarked
package io.leme.store.ratis.replication;

import org.jspecify.annotations.NullMarked;
