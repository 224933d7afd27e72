/// Checkpoints: copies of the whole state, for members whose state is older than the leader's log.
///
/// The live database is the snapshot of the log, so Ratis transfers none. It tells the follower
/// that it needs one; [CheckpointInstallation] decides whether that is true, [CheckpointFetch] asks
/// the leader, and [CheckpointSender] streams the bytes that the follower lacks, and holds the log
/// until it has caught up. A checkpoint is complete, checked and on disk before the follower's log
/// is deleted.
@NullMarked
package io.leme.store.ratis.checkpoint;

import org.jspecify.annotations.NullMarked;
