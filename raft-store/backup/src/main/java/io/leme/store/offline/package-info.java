/// Offline commands, which work on files without a running member: checking a snapshot, and
/// building a data directory from a snapshot of this store or of etcd.
///
/// A *snapshot* is one file in etcd's format: content whose size is a multiple of 512 bytes,
/// followed by its SHA-256. The content is an *archive*, a tar file of this store's state, or a
/// *database* as etcd writes it. A data directory for a new cluster is built under a temporary
/// name, read completely once, and then renamed.
@NullMarked
package io.leme.store.offline;

import org.jspecify.annotations.NullMarked;
