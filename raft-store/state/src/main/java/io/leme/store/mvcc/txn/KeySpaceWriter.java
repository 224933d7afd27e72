package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SpaceAmounts;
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
import io.leme.store.mvcc.revision.OmittedEvents;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.mvcc.revision.RevisionWindow;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.StateFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Changes the key space while one log entry is applied. Every command sees the effects of the
/// previous ones and gets at most one revision. It is atomic: a command that throws
/// [StoreErrorException] has changed nothing.
///
/// Used by the apply thread, with one object for each entry.
public final class KeySpaceWriter {
    /// Once the events of an entry exceed this size, those of its later revisions are not kept in
    /// memory, and watchers read them from the history.
    private static final long MAX_EVENT_BYTES = 2 * Mutation.MAX_MEMORY_BYTES;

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
    private CommandAuthor author = CommandAuthor.NONE;
    private long heldBytes;
    private long unwrittenBytes;
    private long eventBytes;
    private long freeResultBytes = MemoryLimit.RESULT_BYTES;
    private @Nullable DeferredRanges deferred;
    private @Nullable OmittedEvents laterEvents;
    private @Nullable LargeDeletion largeDeletion;
    private Predicate<Bytes> needsPrevious = _ -> true;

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

    /// Reads previous values for the events of `wanted` keys only. Other events may lack them: see
    /// [RevisionEvents#lacksPrevious].
    public void readPreviousValuesOf(Predicate<Bytes> wanted) {
        needsPrevious = wanted;
    }

    /// Sets the author of the following commands.
    public void setAuthor(CommandAuthor next) {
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
        if (deferred != null && heldBytes + deferred.boundBytes() > MemoryLimit.MAX_BYTES) {
            measureDeferred();
        }
        return heldBytes > MemoryLimit.MAX_BYTES || largeDeletion != null;
    }

    private void measureDeferred() {
        if (deferred != null) {
            heldBytes += deferred.measure(revision);
        }
    }

    /// Returns the deletion that the last command has begun, or null. The deletion gives that
    /// command its result.
    public @Nullable LargeDeletion largeDeletion() {
        return largeDeletion;
    }

    /// Reads the deferred ranges that no view will show, because this entry has compacted them.
    public Result readCompactedRanges(Result result) {
        var limit = new MemoryLimit(freeResultBytes);
        try {
            return result.mapDeferredRanges(unread ->
                    unread.range().revision() < compactRevision
                            ? unread.completedBy(readWithin(limit, unread.range()))
                            : unread);
        } catch (StoreErrorException failure) {
            if (failure.error() != StoreError.TOO_MUCH_AT_ONCE) {
                throw failure;
            }
            return new Result.Rejected(StoreError.RESULT_TOO_LARGE);
        }
    }

    private Result.Ranged readWithin(MemoryLimit limit, Range range) {
        var query = new RangeQuery(keys, range, revision);
        long bytes = range.countOnly() ? 0 : query.resultBytes();
        limit.require(bytes);
        freeResultBytes -= bytes;
        return query.run();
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
        return answer(mutation, result);
    }

    public Result delete(DeleteRange delete) {
        if (!delete.range().isSingle()) {
            var path = new TxnPath(true, List.of(delete), List.of());
            if (!fits(path)) {
                return beginLarge(path, (_, results) -> results.getFirst());
            }
        }
        Mutation mutation = begin();
        Result result = new DeleteRangeExecutor(keys, mutation).run(delete);
        commit(mutation);
        return answer(mutation, result);
    }

    /// A transaction on many keys may return a [Result.DeferredRange] for any of its ranges.
    public Result txn(Transaction txn) {
        TxnPath path = TxnPath.decide(txn, keys);
        new TxnCheck(keys, leases, revisions()).check(path);
        if (!path.isSingleKeyOperation() && !fits(path)) {
            return beginLarge(path, path::result);
        }

        Mutation mutation = begin();
        boolean defers = !txn.hasFewKeys();
        List<TxnOperation> operations = path.flattened();
        List<Result> results = new ArrayList<>(operations.size());
        for (TxnOperation operation : operations) {
            results.add(
                    operation instanceof Range range && defers
                            ? deferred().run(range, operations, results.size(), mutation)
                            : new OperationExecutor(keys, mutation).run(operation));
        }
        commit(mutation);
        return answer(mutation, path.result(revision, results));
    }

    /// Whether the compares of a transaction hold.
    public boolean succeeds(Transaction txn) {
        return TxnPath.decide(txn, keys).succeeded();
    }

    /// As [SpaceCheck#growth]. The space is counted from now on.
    public void requireRoom(LimitedSpace space, TxnOperation write) {
        SpaceAmounts used = counter.spaces().used(space.prefix(), rows);
        var _ = new SpaceCheck(space, used, keys).growth(write);
    }

    private Result answer(Mutation mutation, Result result) {
        if (!mutation.hasWholeResult()) {
            return new Result.Rejected(StoreError.RESULT_TOO_LARGE);
        }
        freeResultBytes -= mutation.resultBytes();
        return result;
    }

    private DeferredRanges deferred() {
        if (deferred == null) {
            deferred = new DeferredRanges(keys, counter.sizes());
        }
        return deferred;
    }

    /// Tries upper bounds for the ranges first. Only the exact sum is the same on all members.
    private boolean fits(TxnPath path) {
        if (fits(path, this::upperBound)) {
            return true;
        }
        boolean fits =
                path.flattened().stream().anyMatch(Range.class::isInstance)
                        && new TxnMemoryCheck(keys, revision, new MemoryLimit()).fits(path);
        if (fits) {
            counter.sizes().clear();
        }
        return fits;
    }

    private boolean fits(TxnPath path, Function<TxnOperation, OptionalLong> knownBytes) {
        return new TxnMemoryCheck(keys, revision, new MemoryLimit(), knownBytes).fits(path);
    }

    private OptionalLong upperBound(TxnOperation operation) {
        return operation instanceof Range range
                ? counter.sizes().ofCandidates(range, keys, revision)
                : OptionalLong.empty();
    }

    private static OptionalLong nothingIfInParts(TxnOperation operation) {
        return operation instanceof DeleteRange delete && delete.mayBeLarge()
                ? OptionalLong.of(0)
                : OptionalLong.empty();
    }

    private Result beginLarge(TxnPath path, LargeDeletion.ResultBuilder outcome) {
        if (!allowsLargeDeletions() || !fits(path, KeySpaceWriter::nothingIfInParts)) {
            throw new StoreErrorException(StoreError.TOO_MUCH_AT_ONCE);
        }
        var operations = new Transaction(List.of(), path.flattened(), List.of());
        largeDeletion = LargeDeletion.begin(operations, author, outcome, rows);
        return new Result.Done(revision);
    }

    private boolean allowsLargeDeletions() {
        return StateFormat.of(rows) >= StateFormat.LARGE_DELETIONS;
    }

    /// Writes the next part of a deletion. The revision advances with the last one.
    public void writePart(LargeDeletion deletion) {
        author = deletion.authorOfNextPart();
        Mutation mutation = begin();
        deletion.writePart(rows, keys, mutation);
        commit(mutation);
        revision = deletion.isDone() ? mutation.revisionSoFar() : storedRevision;
    }

    /// Only records the revision. [io.leme.store.mvcc.compaction.CompactionSweep] removes the rows
    /// later.
    public Result compact(Compact compact) {
        revisions().requireCompactable(compact.revision());
        compactRevision = compact.revision();
        counter.spaces().dropEmpty(rows);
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
    /// keys for the format, some are deleted now and the others when the expiry is proposed again.
    ///
    /// @return whether the lease is gone
    public boolean expire(long lease) {
        return deleteLease(lease, true);
    }

    private boolean deleteLease(long lease, boolean mayBePartial) {
        if (!leases.exists(lease)) {
            throw new StoreErrorException(StoreError.LEASE_NOT_FOUND);
        }
        var first = new DeletionPart();
        long[] count = {0};
        boolean complete =
                AttachedKeys.forEachWithinLimit(
                        rows,
                        keys,
                        lease,
                        (key, version) -> {
                            count[0]++;
                            if (first.hasRoom()) {
                                first.add(key, version);
                            }
                        });
        if (!complete && allowsLargeDeletions()) {
            largeDeletion =
                    LargeDeletion.begin(
                            new RevokeLease(lease),
                            author,
                            (last, _) -> new Result.LeaseRevoked(last),
                            rows);
            return true;
        }
        if (!complete && !mayBePartial) {
            return false;
        }

        Mutation mutation = begin();
        DeletionPart part = first;
        part.versions.forEach(mutation::delete);
        while (mutation.nextSub() < count[0]) {
            part =
                    DeletionPart.ofLease(
                            rows, keys, lease, part.lastKey(), count[0] - mutation.nextSub());
            part.versions.forEach(mutation::delete);
        }
        if (complete) {
            leases.remove(lease);
        }
        commit(mutation);
        return complete;
    }

    /// Writes the events of another cluster. A revision may be too large for memory, so it may come
    /// in parts, each alone in its call. Such a revision is not among the [#changes].
    ///
    /// @param firstSub the number of events that were written of the first revision
    /// @param complete whether the last revision ends here
    /// @throws StoreErrorException CORRUPT if the events do not continue the history
    public void replay(List<KeyVersion> events, long firstSub, boolean complete) {
        // Deferred ranges are measured first, because a partial revision would distort their sizes.
        measureDeferred();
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
                mutation.readPreviousValuesOf(_ -> false);
            }
            VersionedKeyValue kv = event.kv();
            StoredVersion current = keys.latest(kv.key());
            if (event.deletion()) {
                mutation.delete(kv.key(), Objects.requireNonNull(current));
            } else {
                mutation.put(kv.key(), kv.value(), kv.lease(), current);
            }
        }
        if (firstSub > 0 || !complete) {
            heldBytes += mutation.heldBytes();
            var _ = write(mutation);
        } else {
            commit(mutation);
        }
        if (!complete) {
            revision--;
        }
    }

    /// As [KeyImporter]. The revision stays as it is until [#skipTo].
    public void importVersions(List<KeyVersion> versions, long compacted) {
        counter.sizes().clear();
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
        var mutation =
                new Mutation(
                        rows,
                        latest,
                        counter,
                        leases,
                        stored,
                        revision + 1,
                        timeMillis != Envelope.NO_TIME);
        mutation.readPreviousValuesOf(needsPrevious);
        mutation.limitResult(freeResultBytes);
        if (eventBytes > MAX_EVENT_BYTES) {
            mutation.omitEvents(laterEvents());
        }
        return mutation;
    }

    private OmittedEvents laterEvents() {
        if (laterEvents == null) {
            laterEvents = new OmittedEvents();
        }
        return laterEvents;
    }

    private void commit(Mutation mutation) {
        heldBytes += mutation.heldBytes();
        if (mutation.isEmpty()) {
            return;
        }
        RevisionEvents events = write(mutation);
        if (events.omitted() == null) {
            eventBytes += mutation.memoryBytes();
        } else if (!changes.isEmpty() && events.omitted().equals(changes.getLast().omitted())) {
            changes.removeLast();
        }
        changes.add(events);
    }

    private RevisionEvents write(Mutation mutation) {
        revision = mutation.revision();
        RevisionEvents events =
                mutation.finish(timeMillis == Envelope.NO_TIME ? null : stamp(mutation));
        unwrittenBytes += mutation.memoryBytes();
        if (unwrittenBytes > Mutation.MAX_MEMORY_BYTES) {
            unwrittenBytes = 0;
            rows.writePart();
        }
        return events;
    }

    private RevisionStamp stamp(Mutation mutation) {
        historyBytes += author.encoded().length() + mutation.eventBytes();
        return new RevisionStamp(revision, timeMillis, author, historyBytes);
    }
}
