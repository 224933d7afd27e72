package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.mvcc.revision.RevisionWindow;
import io.leme.store.storage.Reader;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A consistent view of the key space: data, revision and compact revision belong together and do
/// not change while the view is open. Thread-safe. Should be closed soon, because an open view pins
/// storage.
///
/// Throws [io.leme.store.error.StoreErrorException] with COMPACTED, FUTURE_REVISION, or
/// TOO_MUCH_AT_ONCE for results that would not fit into memory.
public interface ReadView extends AutoCloseable {
    /// The current revision of this view; 1 on a fresh store.
    long revision();

    /// The revision of the last compaction; -1 if there was none, as in etcd.
    long compactRevision();

    /// @throws io.leme.store.error.StoreErrorException when a range at `revision` would fail
    default void requireReadable(long revision) {
        new RevisionWindow(revision(), compactRevision()).requireReadable(revision);
    }

    /// Executes etcd's Range with all options. The revision of the result is that of this view,
    /// whatever revision was requested.
    Result.Ranged range(Range range);

    /// Executes the same, but passes the keys to `sink` in the order of the result, which then
    /// holds none.
    Result.Ranged range(Range range, KeySink sink);

    /// The same view for callers that must not wait for the disk, valid while this view is open. It
    /// supports only [#range] of single keys at the latest revision, and throws
    /// [io.leme.store.storage.NotInMemoryException] if the key may have to be read from disk.
    ReadView inMemory();

    /// Passes the first keys of a range to `sink`, in key order and up to its limit. The range must
    /// have no sort order and no filters. The result holds no keys, and its count is that of the
    /// keys passed to `sink`.
    Result.Ranged page(Range range, KeySink sink);

    /// Executes a transaction whose branches hold only ranges, with etcd's rules for ranges in
    /// transactions.
    ///
    /// @throws IllegalArgumentException when the chosen branch holds another operation
    Result.TxnDone readOnly(Transaction txn);

    /// The current value of a key. Unlike a range, this does not fail when the state is withdrawn.
    Optional<Bytes> value(Bytes key);

    /// Reads the history for watchers: the events of the selected `keys` from revision `from` to
    /// `to`, both inclusive. Returns complete revisions in order, and at most `maxRevisions` that
    /// hold an event.
    ///
    /// @param from at least the compact revision, otherwise COMPACTED is thrown
    /// @param withPrevious whether events include the previous key-value
    History history(
            Predicate<Bytes> keys, long from, long to, int maxRevisions, boolean withPrevious);

    /// @param scannedTo the last revision that was scanned completely; the next call starts above
    ///   it
    record History(List<RevisionEvents> revisions, long scannedTo) {}

    /// The keys attached to a lease, in key order.
    List<Bytes> leaseKeys(long lease);

    /// Computes etcd's HashKV: a checksum over all versions that are kept up to `revision`. Reads
    /// the whole state.
    int hashKv(long revision);

    /// Computes a hash that is equal on all members with the same state, whatever part of the
    /// compacted history each of them has already removed from disk. Reads the whole state.
    StateHash stateHash();

    /// The rows of all tables. The caller must close its cursors and stop reading before it closes
    /// this view. Reads fail with STOPPED once the state is being closed or replaced.
    Reader rows();

    @Override
    void close();
}
