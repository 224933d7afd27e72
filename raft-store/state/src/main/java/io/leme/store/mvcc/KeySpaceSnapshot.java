package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.FairExecutor;
import io.leme.store.lease.LeaseReader;
import io.leme.store.mvcc.hash.HashKvCalculator;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.mvcc.hash.StateHashCalculator;
import io.leme.store.mvcc.range.KeyHistogram;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.range.RangeQuery;
import io.leme.store.mvcc.range.RecentPages;
import io.leme.store.mvcc.revision.RevisionWindow;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.mvcc.txn.TxnCheck;
import io.leme.store.mvcc.txn.TxnPath;
import io.leme.store.storage.CancellableReader;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/// A snapshot of all tables at one position of the log, and the reads on it.
final class KeySpaceSnapshot {
    private final Snapshot snapshot;
    private final StatePosition position;
    private final KeyHistogram histogram;
    private final RecentPages pages;
    private final AtomicBoolean withdrawn;
    private final Reader published;
    private final KeyReader keys;

    /// @param withdrawn set when long reads must end, because the storage is about to be closed
    KeySpaceSnapshot(
            Snapshot snapshot,
            StatePosition position,
            KeyHistogram histogram,
            RecentPages pages,
            AtomicBoolean withdrawn) {
        this.snapshot = snapshot;
        this.position = position;
        this.histogram = histogram;
        this.pages = pages;
        this.withdrawn = withdrawn;
        this.published = new CancellableReader(snapshot, () -> beforeRow(withdrawn));
        this.keys = new KeyReader(published, histogram);
    }

    /// The same state, read from another snapshot that holds the same rows.
    KeySpaceSnapshot withSnapshot(Snapshot other) {
        return new KeySpaceSnapshot(other, position, histogram, pages, withdrawn);
    }

    StatePosition position() {
        return position;
    }

    /// @param mayWait whether the read may wait for the disk; if not, only single keys at the
    ///   latest revision can be read
    /// @throws StoreErrorException when the revision is compacted or in the future
    RangeQuery range(Range range, boolean mayWait) {
        revisions().requireReadable(range.revision());
        return new RangeQuery(reader(mayWait), range, position.revision(), pages);
    }

    private KeyReader reader(boolean mayWait) {
        return mayWait ? keys : new KeyReader(snapshot.inMemory(), histogram);
    }

    Optional<Bytes> value(Bytes key) {
        return Optional.ofNullable(new KeyReader(snapshot).latest(key)).map(StoredVersion::value);
    }

    /// @param mayWait as for [#range]
    Result.TxnDone readOnly(Transaction txn, boolean mayWait) {
        KeyReader reader = reader(mayWait);
        TxnPath path = TxnPath.decide(txn, reader);
        TxnCheck.checkRanges(path, revisions());
        MemoryLimit limit =
                path.isSingleKeyOperation() ? MemoryLimit.none() : MemoryLimit.ofLocalRead();

        List<Result> responses = new ArrayList<>();
        for (TxnOperation operation : path.operations()) {
            if (!(operation instanceof Range range)) {
                throw new IllegalArgumentException("a view runs transactions of ranges only");
            }
            responses.add(new RangeQuery(reader, range, position.revision(), pages).run(limit));
        }
        return new Result.TxnDone(position.revision(), path.succeeded(), responses);
    }

    ReadView.History history(
            Predicate<Bytes> keys, long from, long to, int maxRevisions, boolean withPrevious) {
        if (from < position.compactRevision()) {
            throw new StoreErrorException(StoreError.COMPACTED);
        }
        long last = Math.min(to, position.revision());
        if (from > last) {
            return new ReadView.History(List.of(), from - 1);
        }
        return new HistoryScan(snapshot, keys, withPrevious, position.compactRevision())
                .run(Math.max(0, from), last, maxRevisions);
    }

    boolean isNarrow(KeyInterval range) {
        return histogram.isNarrow(range);
    }

    List<Bytes> leaseKeys(long lease) {
        return new LeaseReader(snapshot).keys(lease);
    }

    int hashKv(long revision) {
        return new HashKvCalculator(published, position).upTo(revision);
    }

    StateHash stateHash() {
        return new StateHashCalculator(published, position).compute();
    }

    Reader rows() {
        return published;
    }

    /// Long reads fail when the state is withdrawn, because closing the storage waits for them.
    private static void beforeRow(AtomicBoolean withdrawn) {
        FairExecutor.checkpoint();
        if (withdrawn.get()) {
            throw new StoreErrorException(StoreError.STOPPED);
        }
    }

    private RevisionWindow revisions() {
        return new RevisionWindow(position.revision(), position.compactRevision());
    }

    void close() {
        snapshot.close();
    }
}
