package io.leme.client.grpc.channel;

import io.grpc.Status;
import io.leme.client.error.Await;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.wire.batch.BatchGrpc;
import io.leme.wire.batch.BatchedTxn;
import io.leme.wire.batch.TxnOutcome;
import io.leme.wire.batch.TxnsRequest;
import io.leme.wire.batch.TxnsResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Sends small writes of many threads in few calls of Leme's Batch service, because a call costs
/// both sides more than such a write. A write is never delayed while few are in flight; beyond that
/// it waits for the end of a call. On a store without that service, each has its own call.
///
/// A batch never waits for a connection or a leader, because its callers could not take their
/// writes out of it when they give up. Each write then waits in a call of its own.
///
/// Threads: any.
public final class TxnBatcher {
    /// So many writes may be in flight, each in a call of its own.
    private static final int FEW_WRITES = 8;

    /// The limit of calls with more writes. Fewer calls make larger entries of the log, and each
    /// entry costs all members a sync.
    private static final int MAX_CALLS = 2;

    private static final int MAX_TXNS = 128;

    /// So many writes are worth a second call, so that the store works on one while the callers of
    /// the other prepare new writes.
    private static final int ENOUGH_TXNS = 96;

    private static final int MAX_TXN_BYTES = 4096;

    /// The members may have been upgraded by then.
    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private final UnaryCalls calls;
    private final Executor senders;
    private final Deque<Waiting> queue = new ArrayDeque<>();
    private int callsInFlight;
    private int writesInFlight;
    private volatile long resumeNanos;

    /// @param result is empty if the write has not run, and has to be sent alone
    private record Waiting(
            BatchedTxn txn, long sinceNanos, CompletableFuture<Optional<TxnResponse>> result) {}

    /// @param senders runs tasks that wait for a response
    public TxnBatcher(UnaryCalls calls, Executor senders) {
        this.calls = calls;
        this.senders = senders;
        this.resumeNanos = calls.context().now();
    }

    /// Runs a transaction that writes, and returns no keys.
    ///
    /// @throws StoreException as a call of its own would
    public TxnResponse write(TxnRequest txn, Author author) {
        long now = calls.context().now();
        if (now - resumeNanos < 0 || txn.getSerializedSize() > MAX_TXN_BYTES) {
            return alone(txn, author);
        }
        var batched =
                BatchedTxn.newBuilder().setTxn(txn).setAuthor(AuthorHeader.wire(author)).build();
        var waiting = new Waiting(batched, now, new CompletableFuture<>());
        if (enqueueIfBusy(waiting)) {
            sendLater(takeIfEnough());
            return Await.answer(waiting.result()).orElseGet(() -> alone(txn, author));
        }
        try {
            return alone(txn, author);
        } finally {
            sendLater(takeOrLeave(1));
        }
    }

    private void sendLater(List<Waiting> batch) {
        if (!batch.isEmpty()) {
            senders.execute(() -> sendAll(batch));
        }
    }

    private TxnResponse alone(TxnRequest txn, Author author) {
        return calls.await(
                KVGrpc.getTxnMethod(), txn, CallKind.WRITE, author, response -> response);
    }

    private synchronized boolean enqueueIfBusy(Waiting waiting) {
        if (queue.isEmpty() && writesInFlight < FEW_WRITES) {
            callsInFlight++;
            writesInFlight++;
            return false;
        }
        return queue.add(waiting);
    }

    /// The batch of a further call; empty unless one is due.
    private synchronized List<Waiting> takeIfEnough() {
        if (callsInFlight >= MAX_CALLS || queue.size() < ENOUGH_TXNS) {
            return List.of();
        }
        callsInFlight++;
        return takeOrLeave(0);
    }

    /// The next batch of a call that has ended; empty if that gives up its place. A write whose
    /// caller has left is dropped, and one that has waited for a whole request timeout fails.
    private synchronized List<Waiting> takeOrLeave(int endedWrites) {
        writesInFlight -= endedWrites;
        boolean surplus =
                writesInFlight >= FEW_WRITES
                        && (callsInFlight > MAX_CALLS || queue.size() < ENOUGH_TXNS);
        List<Waiting> batch = new ArrayList<>();
        long oldest = calls.context().now() - calls.requestTimeout().toNanos();
        while (!surplus && batch.size() < MAX_TXNS && !queue.isEmpty()) {
            Waiting next = queue.remove();
            if (next.sinceNanos() - oldest < 0) {
                next.result()
                        .completeExceptionally(
                                new StoreException(
                                        ErrorFamily.NOT_NOW,
                                        ErrorCode.UNAVAILABLE,
                                        "earlier writes are not answered"));
            } else if (!next.result().isDone()) {
                batch.add(next);
            }
        }
        callsInFlight -= batch.isEmpty() ? 1 : 0;
        writesInFlight += batch.size();
        return batch;
    }

    private void sendAll(List<Waiting> first) {
        for (List<Waiting> batch = first; !batch.isEmpty(); batch = takeOrLeave(batch.size())) {
            try {
                send(batch);
            } catch (RuntimeException failure) {
                ErrorFamily family =
                        failure instanceof StoreException store
                                ? store.family()
                                : ErrorFamily.BROKEN;
                if (family == ErrorFamily.REJECTED) {
                    resumeNanos = calls.context().now() + PAUSE_NANOS;
                }
                if (family == ErrorFamily.REJECTED || family == ErrorFamily.NOT_NOW) {
                    batch.forEach(each -> each.result().complete(Optional.empty()));
                } else {
                    batch.forEach(each -> each.result().completeExceptionally(failure));
                }
            }
        }
    }

    private void send(List<Waiting> batch) {
        TxnsRequest.Builder request = TxnsRequest.newBuilder();
        batch.forEach(each -> request.addTxns(each.txn()));
        TxnsResponse response = calls.awaitImmediate(BatchGrpc.getTxnsMethod(), request.build());
        for (int i = 0; i < batch.size(); i++) {
            TxnOutcome outcome = response.getOutcomes(i);
            CompletableFuture<Optional<TxnResponse>> result = batch.get(i).result();
            if (outcome.hasResponse()) {
                result.complete(Optional.of(outcome.getResponse()));
                continue;
            }
            Status status =
                    Status.fromCodeValue(outcome.getCode()).withDescription(outcome.getMessage());
            if (StoreExceptions.isTurnedAway(status)) {
                result.complete(Optional.empty());
            } else {
                result.completeExceptionally(
                        StoreExceptions.of(
                                status, CallKind.WRITE, true, calls.context().pool().first()));
            }
        }
    }
}
