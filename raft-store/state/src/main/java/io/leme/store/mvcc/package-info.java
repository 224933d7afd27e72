/// The multi-version key space, as in etcd's `mvcc`. This package holds the reading side: a
/// [io.leme.store.mvcc.ReadView] is a consistent view of one applied state, and a
/// [io.leme.store.mvcc.SnapshotPublisher] publishes a new one after each log entry. The writing
/// side is [io.leme.store.mvcc.txn.KeySpaceWriter].
///
/// Terms: a *revision* is one change of the key space, numbered from 2 (a fresh store is at 1). A
/// *version* is the state of a key between two revisions that change it.
///
/// Tables: `live` holds the latest version of each key. `past` holds the superseded versions, under
/// the key and the revision that superseded them. `revs` holds the events in the order of
/// revisions. A superseded version leaves its value to its event as long as that is kept. So
/// reading the latest revision reads one row for each key. A version is visible at revision R if
/// its mod revision is at most R and it was superseded above R, so no tombstones are needed.
///
/// From format 2 on, a large value is in none of these rows but in a table of its own, and is read
/// only by those who need its bytes.
///
/// Invariants: data, revision and applied index are written in one batch. A compaction only changes
/// the compact revision, which every read checks. The rows below it are removed from disk later,
/// and no reply depends on when.
///
/// Nothing here depends on requests on the wire, on consensus or on time.
@NullMarked
package io.leme.store.mvcc;

import org.jspecify.annotations.NullMarked;
