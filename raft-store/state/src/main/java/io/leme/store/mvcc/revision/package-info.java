/// Versions, events and revisions of keys, and their row layouts.
///
/// A [io.leme.store.mvcc.revision.StoredVersion] is a row of the table `live` while it is the
/// latest version of its key, and a [io.leme.store.mvcc.revision.PastRow] of `past` after that. An
/// [io.leme.store.mvcc.revision.EventRow] is a row of `revs`. All three refer to the
/// [io.leme.store.mvcc.revision.ValueTable] for a large value, from format 2 on. From format 3 on,
/// the first event of a revision holds its [io.leme.store.mvcc.revision.RevisionStamp]. The
/// [io.leme.store.mvcc.revision.StatePosition] says which log entry and which revision the state
/// has reached.
///
/// The layouts are frozen once released.
@NullMarked
package io.leme.store.mvcc.revision;

import org.jspecify.annotations.NullMarked;
