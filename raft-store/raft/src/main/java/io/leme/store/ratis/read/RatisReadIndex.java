package io.leme.store.ratis.read;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.leadership.FollowerObserver;
import io.leme.store.ratis.leadership.LeadershipConfirmation;
import io.leme.store.ratis.leadership.RatisLeadership;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerReply;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The read index of linearizable reads, on any member (etcd: ReadIndex).
///
/// Callers share requests to the leader ([ReadIndexBatcher]).
///
/// In a cluster of three the request itself confirms the leadership
/// ([LeadershipConfirmation#confirmFor]). For its own reads, and in larger clusters, the leader
/// asks its followers.
///
/// Futures complete on a thread of the log, which must not be blocked.
public final class RatisReadIndex implements ReadIndex {
    /// Kind of the peer call.
    public static final byte READ_INDEX = 2;

    private static final Duration TIMEOUT = Duration.ofSeconds(7);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

    private final RatisLeadership leadership;
    private final LeadershipConfirmation confirmation;
    private final FollowerObserver observer;
    private final AppliedIndex applied;
    private final PeerChannels channels;
    private final Executor completions;
    private final Ticker ticker;
    private final ReadIndexBatcher batcher;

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
            Ticker ticker) {
        this.leadership = leadership;
        this.confirmation = confirmation;
        this.observer = observer;
        this.applied = applied;
        this.channels = channels;
        this.completions = completions;
        this.ticker = ticker;
        this.batcher =
                new ReadIndexBatcher(
                        new LeaderSource(), applied, TIMEOUT, timer, completions, ticker);
    }

    @Override
    public CompletableFuture<Void> await() {
        OptionalLong immediate = confirmation.confirmAsOnlyVoter();
        if (immediate.isPresent() && applied.index() >= immediate.getAsLong()) {
            return CompletableFuture.completedFuture(null);
        }
        return batcher.await();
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
        batcher.expire(now);
        OwnRequest own = ownRequest;
        if (own != null && !own.index.isDone() && own.untilNanos - now <= 0) {
            var _ = own.index.completeExceptionally(new TimeoutException());
        }
    }

    public void close() {
        batcher.close();
    }

    private final class LeaderSource implements ReadIndexBatcher.Source {
        @Override
        public CompletableFuture<Long> readIndex() {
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
            channels.demand().waiting();
            // Made now, when all callers of this request have come.
            byte[] request = new ReadIndexRequest(leadership.self(), leadership.term()).encode();
            return channels.call(leader.getAsLong(), READ_INDEX, request, REQUEST_TIMEOUT)
                    .thenApply(reply -> ByteBuffer.wrap(PeerReply.unwrap(reply)).getLong());
        }

        @Override
        public boolean answersAtOnce() {
            return confirmation.confirmAsOnlyVoter().isPresent();
        }
    }

    /// Times out in [#expire]: a timer for each would cost more than the request.
    private record OwnRequest(CompletableFuture<Long> index, long untilNanos) {}

    /// A follower's request for the read index: two longs, its member id and its term.
    ///
    /// @param term the term in which the follower is: it may confirm the leadership
    private record ReadIndexRequest(long member, long term) {
        /// @throws IllegalArgumentException if these bytes are no request
        static ReadIndexRequest decode(byte[] bytes) {
            if (bytes.length != 2 * Long.BYTES) {
                throw new IllegalArgumentException("malformed read index request");
            }
            ByteBuffer fields = ByteBuffer.wrap(bytes);
            return new ReadIndexRequest(fields.getLong(), fields.getLong());
        }

        byte[] encode() {
            return ByteBuffer.allocate(2 * Long.BYTES).putLong(member).putLong(term).array();
        }
    }
}
