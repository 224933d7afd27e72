package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.command.Author;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.cache.LatestVersionCache;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.range.RangeQuery;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.mvcc.revision.RevisionWindow;
import io.leme.store.mvcc.revision.Stamp;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.StateFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Changes the key space while one log entry is applied. Every command sees the effects of the
/// previous ones and gets at most one revision. It is atomic: a command that throws
/// [StoreErrorException] has changed nothing.
///
/// Used by the apply thread, with one object for each entry.
public final class KeySpaceWriter {
    private final IndexedBatch rows;
    private final LeaseTable leases;
    private final LatestVersionCache latest;
    private final KeyCounter counter;
    private final KeyReader keys;
    private final long storedRevision;
    private final long timeMillis;
    private final List<RevisionEvents> changes = new ArrayList<>();
    private long revision;
    private long compactRevision;
    private long historyBytes;
    private Author author = Author.NONE;
    private long heldBytes;
    private boolean readsPreviousValues = true;

    /// Starts from the state at `before`. Changes go to `rows`; `latest` and `counter` are kept up
    /// to date with them. If `before` has a time, new revisions get stamps with that time.
    public KeySpaceWriter(
            IndexedBatch rows,
            LatestVersionCache latest,
            KeyCounter counter,
            LeaseTable leases,
            StatePosition before) {
        this.rows = rows;
        this.latest = latest;
        this.counter = counter;
        this.leases = leases;
        this.keys = new KeyReader(rows, latest, counter);
        this.storedRevision = before.revision();
        this.revision = before.revision();
        this.compactRevision = before.compactRevision();
        this.timeMillis = before.timeMillis();
        this.historyBytes = before.historyBytes();
    }

    /// Lets events lack their previous values: see [RevisionEvents#lacksPrevious].
    public void skipPreviousValues() {
        readsPreviousValues = false;
    }

    /// Sets the author of the following commands.
    public void setAuthor(Author next) {
        author = next;
    }

    /// The position of the state once the changes so far are written, as those of this log entry.
    public StatePosition position(long index, long term) {
        return new StatePosition(index, term, revision, compactRevision, timeMillis, historyBytes);
    }

    public long revision() {
        return revision;
    }

    public long compactRevision() {
        return compactRevision;
    }

    /// Whether the commands so far hold so much memory that the entry should not run any more of
    /// them.
    public boolean isFull() {
        return heldBytes > MemoryLimit.MAX_BYTES;
    }

    /// The revisions made so far, in order.
    public List<RevisionEvents> changes() {
        return changes;
    }

    public Result put(Put put) {
        if (put.lease() != 0 && !leases.exists(put.lease())) {
            throw new StoreErrorException(StoreError.LEASE_NOT_FOUND);
        }
        Mutation mutation = begin();
        Result result = new PutExecutor(keys, mutation).run(put);
        commit(mutation);
        return result;
    }

    public Result delete(DeleteRange delete) {
        Mutation mutation = begin();
        Result result = new DeleteRangeExecutor(keys, mutation, new MemoryLimit()).run(delete);
        commit(mutation);
        return result;
    }

    public Result txn(Transaction txn) {
        TxnPath path = TxnPath.decide(txn, keys);
        new TxnCheck(keys, leases, revisions()).check(path);

        Mutation mutation = begin();
        Result result = new TxnExecutor(keys, mutation).run(path);
        commit(mutation);
        return result;
    }

    /// Only records the revision. [io.leme.store.mvcc.compaction.CompactionSweep] removes the rows
    /// later.
    public Result compact(Compact compact) {
        revisions().requireCompactable(compact.revision());
        compactRevision = compact.revision();
        return new Result.Compacted(revision);
    }

    /// Revokes a lease: deletes its keys in one revision, in key order, and then the lease itself.
    public Result revoke(long lease) {
        if (!deleteLease(lease, false)) {
            throw new StoreErrorException(StoreError.TOO_MUCH_AT_ONCE);
        }
        return new Result.LeaseRevoked(revision);
    }

    /// Revokes a lease whose time to live has passed. This cannot be refused: if there are too many
    /// keys, some are deleted now and the others when the expiry is proposed again.
    ///
    /// @return whether the lease is gone
    public boolean expire(long lease) {
        return deleteLease(lease, true);
    }

    private boolean deleteLease(long lease, boolean mayBePartial) {
        if (!leases.exists(lease)) {
            throw new StoreErrorException(StoreError.LEASE_NOT_FOUND);
        }
        MemoryLimit limit = new MemoryLimit();
        Map<Bytes, StoredVersion> toDelete = new LinkedHashMap<>();
        boolean complete = true;
        for (Bytes key : leases.keys(lease)) {
            StoredVersion current = requireAttached(lease, key);
            complete = limit.tryAdd(MemoryLimit.ofChange(key, current.valueBytes()));
            if (!complete) {
                break;
            }
            toDelete.put(key, current);
        }
        if (!complete && !mayBePartial) {
            return false;
        }

        Mutation mutation = begin();
        toDelete.forEach(mutation::delete);
        if (complete) {
            leases.remove(lease);
        }
        commit(mutation);
        return complete;
    }

    private StoredVersion requireAttached(long lease, Bytes key) {
        StoredVersion current = keys.latest(key);
        if (current == null || current.lease() != lease) {
            throw new IllegalStateException(
                    "key %s is attached to lease %x, which it does not carry"
                            .formatted(key, lease));
        }
        return current;
    }

    /// Writes the events of another cluster. A revision may be too large for memory, so it may come
    /// in parts, each alone in its call. Such a revision is not among the [#changes].
    ///
    /// @param firstSub the number of events that were written of the first revision
    /// @param complete whether the last revision ends here
    /// @throws StoreErrorException CORRUPT if the events do not continue the history
    public void replay(List<KeyVersion> events, long firstSub, boolean complete) {
        if (!new ContinuityCheck(keys).passes(events, revision + 1, firstSub)) {
            throw new StoreErrorException(StoreError.CORRUPT);
        }
        Mutation mutation = begin();
        mutation.continueAt(firstSub);
        for (KeyVersion event : events) {
            if (event.revision() > mutation.revision()) {
                commit(mutation);
                mutation = begin();
            }
            if (heldBytes + mutation.heldBytes() > MemoryLimit.MAX_BYTES / 8) {
                mutation.skipPreviousValues();
            }
            VersionedKeyValue kv = event.kv();
            StoredVersion current = keys.latest(kv.key());
            if (event.deletion()) {
                mutation.delete(kv.key(), Objects.requireNonNull(current));
            } else {
                mutation.put(kv.key(), kv.value(), kv.lease(), current);
            }
        }
        commit(mutation);
        if (firstSub > 0 || !complete) {
            changes.removeLast();
        }
        if (!complete) {
            revision--;
        }
    }

    /// As [KeyImporter]. The revision stays as it is until [#skipTo].
    public void importVersions(List<KeyVersion> versions, long compacted) {
        var importer = new KeyImporter(rows, compacted, StateFormat.LATEST);
        for (KeyVersion version : versions) {
            Bytes key = version.kv().key();
            if (importer.add(version)) {
                counter.deleted(key);
            }
            if (!version.deletion()) {
                counter.created(key);
            }
            latest.remove(key);
        }
    }

    public void skipTo(long newRevision, long newCompactRevision) {
        revision = newRevision;
        compactRevision = newCompactRevision;
    }

    private RevisionWindow revisions() {
        return new RevisionWindow(revision, compactRevision);
    }

    private Mutation begin() {
        RevisionWindow stored = new RevisionWindow(storedRevision, compactRevision);
        var mutation = new Mutation(rows, latest, counter, leases, stored, revision + 1);
        if (!readsPreviousValues) {
            mutation.skipPreviousValues();
        }
        return mutation;
    }

    private void commit(Mutation mutation) {
        heldBytes += mutation.heldBytes();
        if (!mutation.isEmpty()) {
            revision = mutation.revision();
            RevisionEvents events = mutation.events();
            changes.add(events);
            mutation.writeEvents(timeMillis == Envelope.NO_TIME ? null : stamp(events));
        }
    }

    private Stamp stamp(RevisionEvents events) {
        historyBytes += Stamp.bytesOf(events.events(), author);
        return new Stamp(revision, timeMillis, author, historyBytes);
    }

    /// Executes the operations of a transaction whose branches are decided and checked. Each
    /// operation sees the effects of the previous ones.
    private record TxnExecutor(KeyReader keys, Mutation mutation) {
        Result.TxnDone run(TxnPath path) {
            List<Result> responses = responses(path);
            return new Result.TxnDone(mutation.revisionSoFar(), path.succeeded(), responses);
        }

        private List<Result> responses(TxnPath path) {
            List<Result> responses = new ArrayList<>();
            int nested = 0;
            for (TxnOperation operation : path.operations()) {
                responses.add(
                        switch (operation) {
                            case Put put -> new PutExecutor(keys, mutation).run(put);
                            case DeleteRange delete ->
                                    new DeleteRangeExecutor(keys, mutation, MemoryLimit.none())
                                            .run(delete);
                            case Range range -> read(range);
                            case Transaction inner -> nested(path.nested().get(nested++));
                        });
            }
            return responses;
        }

        private Result.Ranged read(Range range) {
            Result.Ranged found = new RangeQuery(keys, range, mutation.revisionSoFar()).run();
            mutation.addResult(found.kvs());
            return found;
        }

        /// Like etcd, returns an empty header for a nested transaction.
        private Result.TxnDone nested(TxnPath path) {
            return new Result.TxnDone(0, path.succeeded(), responses(path));
        }
    }
}
