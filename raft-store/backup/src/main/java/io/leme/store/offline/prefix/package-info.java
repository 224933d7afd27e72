/// Restores the keys under a prefix into a running store.
///
/// A *plan* lists the keys that differ, each with the revision that it has in the store. It is a
/// file, so its size is not bounded by the heap. Carrying it out writes a key only if it still has
/// that revision. The keys get new revisions, like those of any client.
///
/// `rpc` implements the store's side.
@NullMarked
package io.leme.store.offline.prefix;

import org.jspecify.annotations.NullMarked;
