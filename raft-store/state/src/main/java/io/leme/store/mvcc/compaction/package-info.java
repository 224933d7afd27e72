/// Removes the versions and events from disk that a compaction has hidden.
///
/// A compaction itself only changes the compact revision, which every read checks. A
/// [io.leme.store.mvcc.compaction.CompactionSweep] removes the rows afterwards in small steps, in
/// the background and on each member for itself. No reply depends on its progress.
@NullMarked
package io.leme.store.mvcc.compaction;

import org.jspecify.annotations.NullMarked;
