/// Writes the archive, on the leader.
///
/// The [io.leme.store.archive.writer.Archiver] has a thread of its own, which reads applied entries
/// from the files of the Raft log once a second. So the path of a write knows nothing of the
/// archive, and the log is the only queue. A second thread writes bases and deletes old pieces.
///
/// Invariants:
///
/// - The entries after a base are archived without a hole, or the head records a gap. It does so
///   before any segment after the gap is written.
/// - A leader continues a timeline only if the timeline's end is part of its own history. In doubt
///   it begins another one, and it deletes nothing outside its own.
/// - No timeline is begun twice, and an entry counts as archived only if the bucket still has the
///   leader's last head afterwards.
/// - Pieces are deleted only before a base that was read and is older than the retention, and after
///   a head was written that does not need them.
/// - Every base is a complete state. The timeline of a cluster that follows another one ends before
///   the entry that discards its keys, and the next begins when the new snapshot is imported.
/// - Periods and ages are measured by the monotonic clock.
@NullMarked
package io.leme.store.archive.writer;

import org.jspecify.annotations.NullMarked;
