package io.leme.store.consensus.ratis.read;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.consensus.groupcommit.BatchDelay;
import io.leme.store.consensus.ratis.config.PeerIds;
import io.leme.store.consensus.ratis.leadership.FollowerObserver;
import io.leme.store.consensus.ratis.leadership.LeadershipConfirmation;
import io.leme.store.consensus.ratis.leadership.RatisLeadership;
import io.leme.store.consensus.ratis.peer.PeerChannels;
import io.leme.store.consensus.ratis.peer.PeerReply;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/// The read index of linearizable reads, on any member (etcd: ReadIndex).
///
/// A member has one request to the leader in flight, however many callers there are: the ones that
/// come meanwhile share the next request ([PendingReads]). While no processor is idle a request
/// also waits for the callers that have just been answered ([BatchDelay]).
///
/// In a cluster of three the request itself confirms the leadership
/// ([LeadershipConfirmation#confirmFor]). For its own reads, and in larger clusters, the leader
/// asks its followers.
///
/// A request that fails is repeated every [#RETRY], because a read index may be asked for any
/// number of times. Callers that have waited for [#TIMEOUT] fail with TIMEOUT, as etcd's reads do.
///
/// Futures complete on a thread of the log, which must not be blocked.
public final class RatisReadIndex implements ReadIndex {
    /// Kind of the peer call.
    public static final byte READ_INDEX = 2;

    private static final Duration TIMEOUT = Duration.ofSeconds(7);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofMillis(20);

    private final RatisLeadership leadership;
    private final LeadershipConfirmation confirmation;
    private final FollowerObserver observer;
    private final AppliedIndex applied;
    private final PeerChannels channels;
    private final ScheduledExecutorService timer;
    private final Executor completions;
    private final Ticker ticker;
    private final BatchDelay delay;

    private final PendingReads pending;
    private boolean requesting;
    private long requestedNanos;
    private boolean closed;

    /// The last request that this member made as leader.
    private volatile @Nullable OwnRequest ownRequest;

    public RatisReadIndex(
            RatisLeadership leadership,
            LeadershipConfirmation confirmation,
            FollowerObserver observer,
            AppliedIndex applied,
            PeerChannels channels,
            ScheduledExecutorService timer,
            Executor completions,
            Ticker ticker,
            DoubleSupplier load) {
        this.leadership = leadership;
        this.confirmation = confirmation;
        this.observer = observer;
        this.applied = applied;
        this.channels = channels;
        this.timer = timer;
        this.completions = completions;
        this.ticker = ticker;
        this.pending = new PendingReads(ticker, TIMEOUT);
        this.delay = BatchDelay.whenBusy(ticker, load, this::later, this::requestIfDue);
    }

    @Override
    public CompletableFuture<Void> await() {
        return await(1);
    }

    @Override
    public CompletableFuture<Void> await(int callers) {
        OptionalLong immediate = confirmation.confirmAsOnlyVoter();
        if (immediate.isPresent() && applied.index() >= immediate.getAsLong()) {
            return CompletableFuture.completedFuture(null);
        }
        PendingReads.Group joined;
        synchronized (this) {
            if (closed) {
                return CompletableFuture.failedFuture(new StoreErrorException(StoreError.STOPPED));
            }
            joined = pending.join(callers);
        }
        requestIfDue();
        return joined.result();
    }

    /// Begins a request unless one is in flight, or more callers are about to come.
    private void requestIfDue() {
        synchronized (this) {
            PendingReads.Group next = pending.next();
            if (requesting || next == null || delay.shouldWait(next.callers())) {
                return;
            }
            requesting = true;
            requestedNanos = ticker.nanos();
        }
        request();
    }

    @Override
    public CompletableFuture<Void> confirmLeadership() {
        CompletableFuture<Long> confirmed = confirmation.confirm();
        // A single voter continues at once; others must leave the event loop that read the reply.
        CompletableFuture<Long> reached =
                confirmed.isDone()
                        ? confirmed.copy()
                        : confirmed.thenApplyAsync(index -> index, completions);
        return reached.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .handle((done, failure) -> {
                    if (failure != null) {
                        throw new StoreErrorException(StoreError.NOT_LEADER);
                    }
                    return null;
                });
    }

    /// Answers the request of a follower with the read index, and sees to it that the follower gets
    /// the commit index.
    public CompletableFuture<byte[]> answer(byte[] request) {
        ReadIndexRequest follower = ReadIndexRequest.decode(request);
        OptionalLong immediate =
                confirmation.confirmFor(PeerIds.peer(follower.member()), follower.term());
        CompletableFuture<Long> confirmed =
                immediate.isPresent()
                        ? CompletableFuture.completedFuture(immediate.getAsLong())
                        : confirmation.confirm();
        return confirmed.handle((index, failure) -> {
            if (failure != null) {
                throw new StoreErrorException(StoreError.NOT_LEADER);
            }
            observer.sendCommitIndex();
            return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
        });
    }

    /// Fails callers whose time is up. Called on every tick.
    public void expire() {
        long now = ticker.nanos();
        List<PendingReads.Group> late;
        synchronized (this) {
            late = pending.removeExpired(now);
        }
        late.forEach(group -> group.fail(StoreError.TIMEOUT));
        OwnRequest own = ownRequest;
        if (own != null && own.untilNanos - now <= 0) {
            var _ = own.index.completeExceptionally(new TimeoutException());
        }
    }

    public void close() {
        List<PendingReads.Group> open;
        synchronized (this) {
            closed = true;
            open = pending.removeAll();
        }
        open.forEach(group -> group.fail(StoreError.STOPPED));
    }

    private void request() {
        synchronized (this) {
            if (!pending.beginRequest()) {
                requesting = false;
                return;
            }
        }
        var _ = readIndex().whenComplete(this::replied);
    }

    private void replied(@Nullable Long index, @Nullable Throwable failure) {
        if (failure != null || index == null) {
            later(RETRY, this::request);
            return;
        }
        List<PendingReads.Group> confirmed;
        PendingReads.@Nullable Group next;
        synchronized (this) {
            confirmed = pending.removeRequested();
            next = pending.next();
            requesting = false;
            delay.batchCompleted(
                    confirmed.stream().mapToLong(PendingReads.Group::callers).sum(),
                    requestedNanos,
                    next == null ? 0 : next.callers());
        }
        if (next != null) {
            if (confirmation.confirmAsOnlyVoter().isPresent()) {
                // On another thread: a request that needs no other member would recurse here.
                completions.execute(this::requestIfDue);
            } else {
                requestIfDue();
            }
        }
        release(confirmed, index);
    }

    /// Completes the callers when this member has applied the entry at `index`.
    private void release(List<PendingReads.Group> confirmed, long index) {
        if (confirmed.isEmpty()) {
            return;
        }
        long left = confirmed.getLast().untilNanos() - ticker.nanos();
        var _ =
                applied.reached(index, Duration.ofNanos(Math.max(left, 1)))
                        .whenComplete((done, late) ->
                                confirmed.forEach(group -> {
                                    if (late == null) {
                                        group.complete();
                                    } else {
                                        group.fail(StoreError.TIMEOUT);
                                    }
                                }));
    }

    private void later(Duration pause, Runnable task) {
        try {
            var _ = timer.schedule(task, pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            close();
        }
    }

    private CompletableFuture<Long> readIndex() {
        if (leadership.isLeader()) {
            OwnRequest own =
                    new OwnRequest(
                            confirmation.confirm().copy(),
                            ticker.nanos() + REQUEST_TIMEOUT.toNanos());
            ownRequest = own;
            return own.index;
        }
        OptionalLong leader = leadership.leader();
        if (leader.isEmpty() || leader.getAsLong() == leadership.self()) {
            return CompletableFuture.failedFuture(
                    new LeadershipConfirmation.NotLeading("no leader"));
        }
        // Made now, when all callers of this request have come.
        byte[] request = new ReadIndexRequest(leadership.self(), leadership.term()).encode();
        return channels.call(leader.getAsLong(), READ_INDEX, request, REQUEST_TIMEOUT)
                .thenApply(reply -> ByteBuffer.wrap(PeerReply.unwrap(reply)).getLong());
    }

    /// Times out in [#expire]: a timer for each would cost more than the request.
    private record OwnRequest(CompletableFuture<Long> index, long untilNanos) {}
}
