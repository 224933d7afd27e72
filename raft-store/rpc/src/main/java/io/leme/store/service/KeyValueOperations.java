package io.leme.store.service;

import io.leme.store.base.KeyInterval;
import io.leme.store.base.StoreBudget;
import io.leme.store.base.Ticker;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.HistoryHold;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Reads and writes keys.
///
/// Writes go to the log. Linearizable reads wait for the read index and are served by this member,
/// whether it leads or not; serializable ones are served from its current state. Reads of many keys
/// run in a [ReadLane], whose queue is bounded: when it is full the caller gets TOO_MANY_REQUESTS.
///
/// The returned futures record their stages ([io.leme.store.telemetry.StageRecorder]).
public final class KeyValueOperations {
    private static final long SLOW_READ_INDEX_NANOS = Duration.ofMillis(500).toNanos();

    /// A range in key order with no higher limit is not a scan.
    private static final int SHORT_PAGE = 100;

    private static final long LARGE_RESULT_BYTES = StoreBudget.ofHeap().rangeBytes() / 2;

    private final Proposer proposer;
    private final ReadIndex readIndex;
    private final ReadViewSource views;
    private final Supplier<HistoryHold> holds;
    private final Supplier<CompletableFuture<Void>> compactionSwept;
    private final ReadLane.Threads reads;
    private final Predicate<KeyInterval> isNarrow;
    private final Ticker ticker;
    private final RangeLatencyMetrics times = new RangeLatencyMetrics();
    private final LongAdder ranges = new LongAdder();
    private final LongAdder failedReadIndexes = new LongAdder();
    private final LongAdder slowReadIndexes = new LongAdder();

    /// @param compactionSwept called when a compaction is applied here; completes when its data is
    ///   removed from disk
    /// @param isNarrow tells, without a read, whether an interval has few keys
    public KeyValueOperations(
            Proposer proposer,
            ReadIndex readIndex,
            ReadViewSource views,
            Supplier<HistoryHold> holds,
            Supplier<CompletableFuture<Void>> compactionSwept,
            ReadLane.Threads reads,
            Predicate<KeyInterval> isNarrow,
            Ticker ticker) {
        this.proposer = proposer;
        this.readIndex = readIndex;
        this.views = views;
        this.holds = holds;
        this.compactionSwept = compactionSwept;
        this.reads = reads;
        this.isNarrow = isNarrow;
        this.ticker = ticker;
    }

    public CompletableFuture<Result.Ranged> range(
            Range range, boolean serializable, Caller caller) {
        return range(range, serializable, caller, view -> view.range(range));
    }

    /// Reads a range with a function of the caller, which chooses the form of the result.
    ///
    /// @param reader reads `range`, and nothing else, as soon as that is allowed
    public <A> CompletableFuture<A> range(
            Range range, boolean serializable, Caller caller, Function<ReadView, A> reader) {
        ReadTask<A> task = reading(laneOf(range), caller, permitted(range, caller, reader));
        return serializable && isShort(range) ? readInline(task) : read(serializable, task);
    }

    /// Reads many keys. If `reader` finds no memory for them, `alone` reads them again in
    /// [ReadLane#LARGE_RESULTS], so that a burst of such reads waits instead of failing.
    public <A> CompletableFuture<A> range(
            Range range,
            boolean serializable,
            Caller caller,
            Function<ReadView, A> reader,
            Function<ReadView, A> alone) {
        return read(
                serializable,
                reading(laneOf(range), caller, permitted(range, caller, reader))
                        .whenFull(reads.forCurrentCall(ReadLane.LARGE_RESULTS, caller), alone));
    }

    private static <A> Function<ReadView, A> permitted(
            Range range, Caller caller, Function<ReadView, A> reader) {
        return view -> {
            caller.requireRead(range);
            return reader.apply(view);
        };
    }

    private ReadLane laneOf(Range range) {
        if (range.range().isSingle()) {
            return ReadLane.LOOKUPS;
        }
        if (range.target() == Range.SortTarget.VALUE) {
            return ReadLane.SORTS;
        }
        boolean fewKeys = range.limit() > 0 && range.limit() <= SHORT_PAGE;
        boolean byKey = range.target() == Range.SortTarget.KEY;
        boolean endsEarly = fewKeys && byKey && range.bounds().equals(Range.RevisionBounds.NONE);
        if (endsEarly || isNarrow.test(range.range())) {
            return ReadLane.RANGES;
        }
        boolean sorts = !byKey || range.order() == Range.SortOrder.DESCEND;
        return sorts && !fewKeys ? ReadLane.SORTS : ReadLane.SCANS;
    }

    /// Reads linearizably with a function of the caller, which checks the permissions itself.
    public <A> CompletableFuture<A> read(Caller caller, Function<ReadView, A> reader) {
        return read(false, reading(ReadLane.SCANS, caller, reader));
    }

    /// A lookup of one current key may run on the caller's thread, unless it needs the disk.
    public static boolean isShort(Range range) {
        return range.range().isSingle() && range.revision() <= 0;
    }

    /// Creates a batcher for short linearizable reads.
    ///
    /// @param loop runs tasks in order on one thread, which has to be that of the batcher's callers
    public ReadBatcher readBatcher(Executor loop) {
        return new ReadBatcher(loop);
    }

    /// The number of reads since the start.
    public long ranges() {
        return ranges.sum();
    }

    /// The number of reads that failed to get a read index.
    public long failedReadIndexes() {
        return failedReadIndexes.sum();
    }

    /// The number of reads that waited for their read index so long that etcd would have requested
    /// it again.
    public long slowReadIndexes() {
        return slowReadIndexes.sum();
    }

    public CompletableFuture<Result> put(Put put) {
        return proposer.propose(put);
    }

    public CompletableFuture<Result> delete(DeleteRange delete) {
        return proposer.propose(delete);
    }

    public RangeLatencyMetrics times() {
        return times;
    }

    /// Runs a transaction. One with ranges only does not enter the log.
    public CompletableFuture<Result> txn(Transaction txn, boolean serializable, Caller caller) {
        if (isReadOnly(txn)) {
            ReadTask<Result> task = reading(txn, caller);
            return serializable && isShort(txn) ? readInline(task) : read(serializable, task);
        }
        if (txn.hasFewKeys()) {
            return proposer.propose(txn);
        }
        Executor lane = reads.forCurrentCall(ReadLane.TRANSACTIONS, caller);
        Executor large = reads.forCurrentCall(ReadLane.LARGE_RESULTS, caller);
        return new DeferredRangeReader(proposer, holds, lane, large, LARGE_RESULT_BYTES).run(txn);
    }

    private ReadTask<Result> reading(Transaction txn, Caller caller) {
        return reading(
                txn.hasFewKeys() ? ReadLane.LOOKUPS : ReadLane.TRANSACTIONS,
                caller,
                view -> {
                    caller.requireRead(txn);
                    return view.readOnly(txn);
                });
    }

    /// Whether it is one short lookup behind one comparison, as a gateway guards its reads.
    public static boolean isShort(Transaction txn) {
        return txn.compares().size() == 1
                && txn.failure().isEmpty()
                && txn.success().size() == 1
                && txn.success().getFirst() instanceof Range range
                && isShort(range)
                && txn.hasFewKeys();
    }

    /// A nested transaction counts as a write, as in etcd.
    private static boolean isReadOnly(Transaction txn) {
        return areRanges(txn.success()) && areRanges(txn.failure());
    }

    private static boolean areRanges(List<TxnOperation> operations) {
        for (TxnOperation operation : operations) {
            if (!(operation instanceof Range)) {
                return false;
            }
        }
        return true;
    }

    /// @param physical whether to wait until this member has deleted the compacted revisions from
    ///   disk, however long that takes
    public CompletableFuture<Result> compact(Compact compact, boolean physical) {
        CompletableFuture<Result> decided = proposer.propose(compact);
        return physical
                ? decided.thenCompose(result -> compactionSwept.get().thenApply(removed -> result))
                : decided;
    }

    private <A> CompletableFuture<A> read(boolean serializable, ReadTask<A> reading) {
        if (serializable) {
            var _ = reading.confirmed();
            reading.queue();
            return reading;
        }
        var _ =
                readIndex
                        .await()
                        .whenComplete((passed, failure) -> {
                            if (failure == null) {
                                countWait(reading.confirmed());
                                reading.queue();
                            } else {
                                failedReadIndexes.increment();
                                reading.completeExceptionally(failure);
                            }
                        });
        return reading;
    }

    private <A> CompletableFuture<A> readInline(ReadTask<A> reading) {
        var _ = reading.confirmed();
        try (ReadView view = views.open()) {
            reading.readInMemoryOrQueue(view.inMemory());
        } catch (StoreErrorException stopped) {
            reading.completeExceptionally(stopped);
        }
        return reading;
    }

    private <A> ReadTask<A> reading(ReadLane lane, Caller caller, Function<ReadView, A> reader) {
        ranges.increment();
        return new ReadTask<>(views, reads.forCurrentCall(lane, caller), reader, ticker, times);
    }

    private void countWait(long waitedNanos) {
        if (waitedNanos > SLOW_READ_INDEX_NANOS) {
            slowReadIndexes.increment();
        }
    }

    /// Batches short linearizable reads of an event loop. All reads that arrive in one turn of the
    /// loop share one read index, one view and one hop between threads, and are served together on
    /// the loop. Reads that need the disk are queued like long ones.
    ///
    /// Belongs to the thread of the event loop. Holds no more reads than arrive in one turn.
    public final class ReadBatcher {
        private final Executor loop;
        private List<ReadTask<?>> batch = new ArrayList<>();

        private ReadBatcher(Executor loop) {
            this.loop = loop;
        }

        /// As [KeyValueOperations#range], for short reads.
        public <A> CompletableFuture<A> range(
                Range range, Caller caller, Function<ReadView, A> reader) {
            return add(reading(ReadLane.LOOKUPS, caller, permitted(range, caller, reader)));
        }

        /// As [KeyValueOperations#txn], for short ones.
        public CompletableFuture<Result> txn(Transaction txn, Caller caller) {
            return add(reading(txn, caller));
        }

        private <A> CompletableFuture<A> add(ReadTask<A> reading) {
            if (batch.isEmpty()) {
                loop.execute(this::requestReadIndex);
            }
            batch.add(reading);
            return reading;
        }

        private void requestReadIndex() {
            List<ReadTask<?>> requested = batch;
            batch = new ArrayList<>(requested.size());
            CompletableFuture<Void> passed = readIndex.await();
            if (passed.isDone()) {
                read(requested, passed);
            } else {
                var _ =
                        passed.whenComplete(
                                (done, failure) -> loop.execute(() -> read(requested, passed)));
            }
        }

        private void read(List<ReadTask<?>> requested, CompletableFuture<Void> passed) {
            if (passed.isCompletedExceptionally()) {
                failedReadIndexes.add(requested.size());
                requested.forEach(reading -> reading.completeExceptionally(passed.exceptionNow()));
                return;
            }
            requested.forEach(reading -> countWait(reading.confirmed()));
            try (ReadView view = views.open()) {
                ReadView inMemory = view.inMemory();
                requested.forEach(reading -> reading.readInMemoryOrQueue(inMemory));
            } catch (StoreErrorException stopped) {
                requested.forEach(reading -> reading.completeExceptionally(stopped));
            }
        }
    }
}
