/// The latest versions of recently used keys, in memory, for the apply thread.
///
/// Every put needs the current version of its key. [io.leme.store.mvcc.cache.LatestVersionCache]
/// saves reading it from storage, and [io.leme.store.mvcc.cache.ReadAhead] reads the missing ones
/// of a whole log entry in parallel before its commands run.
///
/// Invariant: a cached version equals the one in the tables, including the changes of the entry
/// that is being applied. Only the apply thread uses this package.
@NullMarked
package io.leme.store.mvcc.cache;

import org.jspecify.annotations.NullMarked;
