/// Basic values that all packages use: byte strings, key ranges, clocks and histograms, and the
/// binary encoding of rows and log entries.
///
/// Nothing here depends on requests, replication or storage. Between packages, bytes are passed as
/// [io.leme.store.base.Bytes], which is immutable and has etcd's order of keys, and not as arrays.
/// Untrusted bytes are read with [io.leme.store.base.ByteInput], which checks every length before
/// it allocates.
@NullMarked
package io.leme.store.base;

import org.jspecify.annotations.NullMarked;
