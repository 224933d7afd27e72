/// Reads the changes of keys with their stamps, page by page and in either direction, for the
/// history service. Watchers read theirs with [io.leme.store.mvcc.ReadView#history].
///
/// A [io.leme.store.mvcc.changes.ChangeScan] reads the table `revs`: all of it between two
/// revisions, or for a single key only the revisions that its versions in `live` and `past` name.
///
/// Used by `rpc.history`.
@NullMarked
package io.leme.store.mvcc.changes;

import org.jspecify.annotations.NullMarked;
