package io.leme.store.service;

import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.consensus.Proposer;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.FairExecutor;
import io.leme.store.mvcc.HistoryHold;
import io.leme.store.mvcc.range.MemoryLimit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Proposes a transaction, and then reads the ranges that apply has left to the member that
/// answers.
///
/// @param lane runs the reads, queued as requests of the transaction's caller
/// @param largeLane repeats, with the highest limit, a read that exceeds `largeBytes`, because a
///   committed write cannot be refused
record DeferredRangeReader(
        Proposer proposer,
        Supplier<HistoryHold> holds,
        Executor lane,
        Executor largeLane,
        long largeBytes) {
    private static final Logger LOG = LoggerFactory.getLogger(DeferredRangeReader.class);

    CompletableFuture<Result> run(Transaction txn) {
        HistoryHold hold = holds.get();
        CompletableFuture<Result> proposal = proposer.propose(txn);
        return ContinuedProposal.of(
                proposal,
                proposal.thenCompose(applied -> read(applied, hold))
                        .whenComplete((_, _) -> hold.close()));
    }

    private CompletableFuture<Result> read(Result applied, HistoryHold hold) {
        if (!applied.hasDeferredRanges()) {
            return CompletableFuture.completedFuture(applied);
        }
        return submit(lane, () -> hold.complete(applied, new MemoryLimit(largeBytes)))
                .exceptionallyCompose(failure ->
                        isTooLarge(failure)
                                ? submit(
                                        largeLane,
                                        () ->
                                                hold.complete(
                                                        applied,
                                                        new MemoryLimit(MemoryLimit.RESULT_BYTES)))
                                : CompletableFuture.failedFuture(failure))
                .exceptionallyCompose(DeferredRangeReader::unanswered);
    }

    private static CompletableFuture<Result> submit(Executor threads, Supplier<Result> read) {
        return new BoundedExecutor(threads)
                .submit(() -> {
                    FairExecutor.checkpoint();
                    return read.get();
                });
    }

    private static boolean isTooLarge(Throwable failure) {
        return StoreErrorException.causeOf(failure) instanceof StoreErrorException refused
                && refused.error() == StoreError.TOO_MUCH_AT_ONCE;
    }

    /// The write is committed, so the caller must get no error that means a refusal.
    private static CompletableFuture<Result> unanswered(Throwable failure) {
        if (!(StoreErrorException.causeOf(failure) instanceof StoreErrorException)) {
            LOG.error("cannot read the ranges of a committed transaction", failure);
        }
        return (isTooLarge(failure) ? StoreError.RESULT_TOO_LARGE : StoreError.TIMEOUT)
                .failedFuture();
    }
}
