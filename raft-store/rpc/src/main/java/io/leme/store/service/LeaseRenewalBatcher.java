package io.leme.store.service;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.lease.LeaseClock;
import io.leme.store.lease.LeaseClock.Renewal;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Renews leases on the leader's clock, in batches: renewals that arrive while a batch is in flight
/// go with the next one. A batch is one call to the leader, which confirms its leadership once for
/// all of it. The next batch waits for the reply, but no longer than [#BATCH_TIMEOUT], because the
/// leader may have been cut off, and leases must be renewed by a new one.
///
/// The leader extends a lease as soon as the renewal arrives, and again when it replies. A batch
/// never waits for the log to be applied. A lease that is expiring, or that is unknown while
/// entries wait to be applied, has to: it gets a call of its own.
///
/// While there is no leader, or the leader has stepped down, renewals are retried until the request
/// timeout, as in etcd: leases survive an election, and so must the streams that renew them.
///
/// Holds a bounded number of renewals for each keep-alive stream. Threads: any.
final class LeaseRenewalBatcher {
    static final byte RENEW = 16;
    static final byte RENEW_WHEN_APPLIED = 21;

    /// Returned instead of a TTL if the result depends on entries that are not applied yet.
    private static final long UNDECIDED = -1;

    private static final int LARGEST_BATCH = 4096;
    private static final Duration BATCH_TIMEOUT = Duration.ofMillis(200);

    /// The pause before a retry.
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private final Ticker ticker;
    private final LeaderClient leader;
    private final ReadIndex readIndex;
    private final LeaseClock clock;
    private final LongAdder renewed = new LongAdder();
    private final ArrayDeque<PendingRenewal> waiting = new ArrayDeque<>();
    private boolean inFlight;

    /// Completes with the TTL in seconds, or 0 when the lease does not exist.
    private static final class PendingRenewal extends CompletableFuture<Long> {
        final long id;

        /// The end of retries.
        final long deadlineNanos;

        PendingRenewal(long id, long deadlineNanos) {
            this.id = id;
            this.deadlineNanos = deadlineNanos;
        }
    }

    LeaseRenewalBatcher(LeaderClient leader, ReadIndex readIndex, LeaseClock clock, Ticker ticker) {
        this.ticker = ticker;
        this.leader = leader;
        this.readIndex = readIndex;
        this.clock = clock;
        leader.peers().serve(RENEW, ids -> renewHere(numbers(ids)).thenApply(PeerCalls::payload));
        leader.peers()
                .serve(
                        RENEW_WHEN_APPLIED,
                        id -> renewWhenAppliedHere(numbers(id)[0]).thenApply(PeerCalls::payload));
    }

    /// The number of renewals by this member as the leader.
    long renewed() {
        return renewed.sum();
    }

    /// Renews a lease. Returns its TTL in seconds, or 0 when it does not exist.
    CompletableFuture<Long> renew(long id) {
        PendingRenewal renewal =
                new PendingRenewal(id, ticker.nanos() + leader.deadline().toNanos());
        if (leader.leadership().isLeader()) {
            var _ = clock.renew(id);
        }
        add(List.of(renewal));
        return renewal;
    }

    private void add(List<PendingRenewal> renewals) {
        synchronized (waiting) {
            waiting.addAll(renewals);
            if (inFlight) {
                return;
            }
            inFlight = true;
        }
        sendBatches();
    }

    private void sendBatches() {
        for (List<PendingRenewal> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
            List<PendingRenewal> sent = batch;
            OptionalLong askedLeader = leader.leadership().leader();
            long[] ids = sent.stream().mapToLong(renewal -> renewal.id).toArray();
            // An exception must fail this batch only: later ones would wait for it for ever.
            CompletableFuture<long[]> answer =
                    CompletableFuture.completedFuture(ids).thenCompose(this::ask);
            // In a cluster of one member the reply is there at once.
            boolean pending = !answer.isDone();
            var _ = answer.whenComplete((ttls, failure) -> complete(sent, ttls, failure));
            if (pending) {
                var _ =
                        answer.handle((ttls, failure) -> true)
                                .completeOnTimeout(
                                        false, BATCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                                .thenAccept(answered -> {
                                    if (!answered) {
                                        askNewLeader(sent, askedLeader);
                                    }
                                    sendBatches();
                                });
                return;
            }
        }
    }

    /// Sends the renewals that have no reply yet again, once there is another leader.
    private void askNewLeader(List<PendingRenewal> sent, OptionalLong formerLeader) {
        List<PendingRenewal> left = sent.stream().filter(renewal -> !renewal.isDone()).toList();
        if (left.isEmpty()) {
            return;
        }
        OptionalLong now = leader.leadership().leader();
        if (now.isPresent() && !now.equals(formerLeader)) {
            add(left);
        } else {
            after(BATCH_TIMEOUT, () -> askNewLeader(left, formerLeader));
        }
    }

    private static void after(Duration pause, Runnable task) {
        CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS).execute(task);
    }

    private List<PendingRenewal> nextBatch() {
        List<PendingRenewal> batch = new ArrayList<>();
        synchronized (waiting) {
            while (!waiting.isEmpty() && batch.size() < LARGEST_BATCH) {
                PendingRenewal renewal = waiting.remove();
                // Renewals may have been sent to two leaders, one of which has replied.
                if (!renewal.isDone()) {
                    batch.add(renewal);
                }
            }
            inFlight = !batch.isEmpty();
        }
        return batch;
    }

    private CompletableFuture<long[]> ask(long[] ids) {
        return leader.leadership().isLeader()
                ? renewHere(ids)
                : leader.ask(RENEW, PeerCalls.payload(ids))
                        .thenApply(answer -> ttls(answer, ids.length));
    }

    private void complete(
            List<PendingRenewal> batch, long @Nullable [] ttls, @Nullable Throwable failure) {
        if (ttls == null) {
            retryOrFail(batch, Objects.requireNonNull(failure));
            return;
        }
        for (int i = 0; i < batch.size(); i++) {
            PendingRenewal renewal = batch.get(i);
            if (ttls[i] == UNDECIDED) {
                renewWhenApplied(renewal);
            } else {
                renewal.complete(ttls[i]);
            }
        }
    }

    /// Retries the renewals whose time is not up, if the error may be temporary.
    private void retryOrFail(List<PendingRenewal> batch, Throwable failure) {
        long now = ticker.nanos();
        boolean retryable = isRetryable(failure);
        List<PendingRenewal> retries = new ArrayList<>();
        for (PendingRenewal renewal : batch) {
            if (retryable && renewal.deadlineNanos - now > 0) {
                retries.add(renewal);
            } else {
                renewal.completeExceptionally(failure);
            }
        }
        if (!retries.isEmpty()) {
            after(RETRY_PAUSE, () -> add(retries));
        }
    }

    private static boolean isRetryable(Throwable failure) {
        Throwable cause = StoreErrorException.causeOf(failure);
        return cause instanceof StoreErrorException refused
                && switch (refused.error().family()) {
                    case NOT_NOW, UNKNOWN_OUTCOME -> true;
                    case BAD_REQUEST, BROKEN -> false;
                };
    }

    private void renewWhenApplied(PendingRenewal renewal) {
        CompletableFuture<Long> end =
                leader.leadership().isLeader()
                        ? renewWhenAppliedHere(renewal.id)
                        : leader.ask(RENEW_WHEN_APPLIED, PeerCalls.payload(renewal.id))
                                .thenApply(answer -> ttls(answer, 1)[0]);
        var _ =
                end.whenComplete((ttl, failure) -> {
                    if (failure == null) {
                        renewal.complete(ttl);
                    } else {
                        retryOrFail(List.of(renewal), failure);
                    }
                });
    }

    private CompletableFuture<long[]> renewHere(long[] ids) {
        Arrays.stream(ids).forEach(clock::renew);
        return readIndex
                .confirmLeadership()
                .thenApply(confirmed -> {
                    LeaderView log = leader.leadership();
                    long unknown = log.readIndex() <= log.appliedIndex() ? 0 : UNDECIDED;
                    return Arrays.stream(ids).map(id -> ttl(clock.renew(id), unknown)).toArray();
                });
    }

    /// @param unknown the result for a lease that the clock does not know
    private long ttl(Renewal renewal, long unknown) {
        return switch (renewal) {
            case Renewal.Renewed(long ttlSeconds) -> {
                renewed.increment();
                yield ttlSeconds;
            }
            case Renewal.NoSuchLease _ -> unknown;
            case Renewal.Expired _ -> UNDECIDED;
        };
    }

    /// Renews a lease when all that is committed is applied. For an expired lease, returns 0 when
    /// it is revoked.
    private CompletableFuture<Long> renewWhenAppliedHere(long id) {
        return readIndex
                .await()
                .thenCompose(applied -> readIndex.confirmLeadership())
                .thenCompose(confirmed -> {
                    Renewal renewal = clock.renew(id);
                    return renewal instanceof Renewal.Expired(CompletableFuture<Void> ended)
                            ? expired(ended)
                            : CompletableFuture.completedFuture(ttl(renewal, 0));
                });
    }

    private CompletableFuture<Long> expired(CompletableFuture<Void> ended) {
        return ended.thenApply(end -> 0L)
                .orTimeout(leader.deadline().toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> {
                    throw new StoreErrorException(StoreError.TIMEOUT);
                });
    }

    private static long[] ttls(byte[] answer, int count) {
        long[] ttls = numbers(answer);
        if (ttls.length != count) {
            throw new IllegalStateException(
                    "the leader answered %d of %d renewals".formatted(ttls.length, count));
        }
        return ttls;
    }

    private static long[] numbers(byte[] bytes) {
        LongBuffer buffer = ByteBuffer.wrap(bytes).asLongBuffer();
        long[] numbers = new long[buffer.remaining()];
        buffer.get(numbers);
        return numbers;
    }
}
