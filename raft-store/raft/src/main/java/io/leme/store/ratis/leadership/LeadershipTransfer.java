package io.leme.store.ratis.leadership;

import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.TransferControl;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A transfer of the leadership to one member.
///
/// The leader takes no entries while the successor catches up, gets the request to start an
/// election, and is elected: the successor would lose the election for lack of a newer entry. After
/// an election timeout without a new leader this member takes entries again, as in etcd.
///
/// Ratis sends the request once, and refuses transfers while members change. But a member that was
/// just added or promoted learns of it by the next heartbeat, and refuses the request until then.
/// So the request is repeated until the successor leads, another member leads, the successor no
/// longer replies, or the time is up. Between two attempts the leader takes entries for as long as
/// the first one has kept them waiting.
///
/// One attempt runs at a time. Its reply comes on a thread of Ratis, which is never blocked.
final class LeadershipTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);
    private static final Duration POLL = Duration.ofMillis(50);

    /// A new leader takes entries for a while before it gives the leadership away again, because
    /// transfers in a row would otherwise block all of them.
    private static final Duration AFTER_ELECTION = Duration.ofMillis(100);

    /// Longer than most elections, because a candidate refuses a repeated request.
    private static final Duration REPEAT = Duration.ofMillis(200);

    private final RaftServer.Division division;
    private final FollowerObserver observer;
    private final RaftPeerId successor;
    private final Duration electionTimeout;
    private final BooleanSupplier silent;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private volatile String refusal = "no answer";
    private volatile long attemptNanos;
    private volatile long nextAttemptNanos;

    /// @param silent whether the successor no longer replies: an attempt would only stop all writes
    LeadershipTransfer(
            RaftServer.Division division,
            FollowerObserver observer,
            RaftPeerId successor,
            Duration electionTimeout,
            BooleanSupplier silent) {
        this.division = division;
        this.observer = observer;
        this.successor = successor;
        this.electionTimeout = electionTimeout;
        this.silent = silent;
    }

    /// Completes when the successor leads. Fails with [StoreErrorException]: TRANSFER_TIMEOUT when
    /// it doesn't within `timeout`, or no longer replies, STOPPED when this member stops.
    CompletableFuture<Void> run(Duration timeout) {
        attempt();
        return done.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .handle((success, failure) -> {
                    if (failure == null) {
                        return null;
                    }
                    LOG.warn("leadership not transferred to {}: {}", successor, refusal);
                    throw failure instanceof StoreErrorException known
                            ? known
                            : new StoreErrorException(StoreError.TRANSFER_TIMEOUT);
                });
    }

    private void attempt() {
        if (failIfSilent()) {
            return;
        }
        attemptNanos = observer.ticker().nanos();
        if (!division.getInfo().isLeaderReady()) {
            refusal = "this member is not ready to lead";
            later(POLL, this::checkLeader);
            return;
        }
        try {
            CompletableFuture<RaftClientReply> reply =
                    division.getRaftServer().transferLeadershipAsync(request());
            var _ = reply.whenComplete(this::replied);
            repeatLater(reply);
            later(electionTimeout, () -> endAttempt(reply));
        } catch (IOException closed) {
            refusal = String.valueOf(closed);
            done.completeExceptionally(new StoreErrorException(StoreError.STOPPED));
        }
    }

    private boolean failIfSilent() {
        if (!silent.getAsBoolean()) {
            return false;
        }
        refusal = "it does not respond";
        done.completeExceptionally(new StoreErrorException(StoreError.TRANSFER_TIMEOUT));
        return true;
    }

    /// After this the leader takes entries again.
    private void endAttempt(CompletableFuture<RaftClientReply> reply) {
        if (!reply.isDone()) {
            TransferControl.end(division);
        }
    }

    private void repeatLater(CompletableFuture<RaftClientReply> reply) {
        later(
                REPEAT,
                () -> {
                    if (!reply.isDone() && !failIfSilent()) {
                        repeatRequest();
                        repeatLater(reply);
                    }
                });
    }

    private void repeatRequest() {
        observer.currentTerm().stream()
                .flatMap(term -> term.appenders().stream())
                .filter(appender -> appender.getFollowerId().equals(successor))
                .forEach(appender ->
                        TransferControl.requestElection(division, appender.getFollower()));
    }

    private void replied(@Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply != null && reply.isSuccess()) {
            done.complete(null);
            return;
        }
        refusal = String.valueOf(reply == null ? failure : reply.getException());
        TransferControl.end(division);
        long now = observer.ticker().nanos();
        nextAttemptNanos = now + (now - attemptNanos);
        later(POLL, this::checkLeader);
    }

    private void checkLeader() {
        RaftPeerId leader = division.getInfo().getLeaderId();
        if (successor.equals(leader)) {
            done.complete(null);
        } else if (leader != null && !leader.equals(division.getId())) {
            done.completeExceptionally(new StoreErrorException(StoreError.TRANSFER_TIMEOUT));
        } else if (!done.isDone()) {
            long now = observer.ticker().nanos();
            if (!division.getInfo().isLeaderReady()) {
                nextAttemptNanos = now + AFTER_ELECTION.toNanos();
            }
            if (now - nextAttemptNanos >= 0) {
                attempt();
            } else {
                later(POLL, this::checkLeader);
            }
        }
    }

    private static void later(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS).execute(task);
    }

    private TransferLeadershipRequest request() {
        return new TransferLeadershipRequest(
                ClientId.randomId(),
                division.getId(),
                division.getMemberId().getGroupId(),
                1,
                successor,
                electionTimeout.toMillis());
    }
}
