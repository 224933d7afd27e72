/// Changes the key space: puts, range deletions, transactions, compactions, and the keys of revoked
/// leases.
///
/// A [io.leme.store.mvcc.txn.KeySpaceWriter] executes the commands of one log entry. Each command
/// collects its changes in a [io.leme.store.mvcc.txn.Mutation], which gets at most one revision. A
/// transaction first decides its branches, then checks all preconditions, and only then runs its
/// operations, as in etcd. So a refused command has changed nothing.
///
/// Long ranges are left to the member that answers ([io.leme.store.mvcc.txn.DeferredRanges]). A
/// [io.leme.store.mvcc.txn.LargeDeletion] goes on after a crash; any other large command is written
/// through a [io.leme.store.storage.SplitBatch], which is undone then.
@NullMarked
package io.leme.store.mvcc.txn;

import org.jspecify.annotations.NullMarked;
