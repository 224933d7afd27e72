/// The sorted bytes in which the indexes of large types are kept, outside the heap.
///
/// Invariants: after a crash a database has all writes up to some point, and each write whole or
/// not at all. A database that has failed once is deleted, because the store has all that it held.
@NullMarked
package io.leme.gateway.cache.rocksdb;

import org.jspecify.annotations.NullMarked;
