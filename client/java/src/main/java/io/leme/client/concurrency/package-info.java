/// Locks, elections and retried transactions, built on keys, leases and watches.
///
/// A lock or an election has a key prefix. Each participant creates a key under it, attached to the
/// lease of its [Session][io.leme.client.concurrency.Session], and the oldest key wins. Other
/// clients of etcd use the same layout, so locks also work between them, `etcdctl lock` and this
/// client. Only keys that are named after their lease take part.
///
/// A lease can expire while its owner is paused. An owner that must not write after that adds
/// [LockHold#stillHeld][io.leme.client.concurrency.LockHold#stillHeld] to its transactions.
@NullMarked
package io.leme.client.concurrency;

import org.jspecify.annotations.NullMarked;
