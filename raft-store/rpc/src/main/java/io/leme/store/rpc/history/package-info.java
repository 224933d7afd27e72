/// The service `lemepb.History`, which etcd does not have: it finds revisions by their stamps, and
/// reads changes with their time and author. Its calls are linearizable reads, which run on the
/// threads and within the memory of ranges.
///
/// An author is shown only with a change of a key that the caller may read.
@NullMarked
package io.leme.store.rpc.history;

import org.jspecify.annotations.NullMarked;
