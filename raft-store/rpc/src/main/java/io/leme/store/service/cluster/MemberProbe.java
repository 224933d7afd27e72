package io.leme.store.service.cluster;

import io.leme.store.apply.MemberRecord;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.error.StoreError;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongToDoubleFunction;

/// Asks other members whether they are reachable, and the leader how far a follower has replicated
/// the log. Answers the same questions of others.
final class MemberProbe {
    private static final byte PING = 19;
    private static final byte PROGRESS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final LeaderView leadership;
    private final PeerCalls peers;
    private final LongToDoubleFunction progress;

    /// @param progress the part of the log that a follower has, where this member leads
    MemberProbe(LeaderView leadership, PeerCalls peers, LongToDoubleFunction progress) {
        this.leadership = leadership;
        this.peers = peers;
        this.progress = progress;
        peers.serve(PING, payload -> CompletableFuture.completedFuture(new byte[0]));
        peers.serve(
                PROGRESS,
                payload -> {
                    long id = ByteBuffer.wrap(payload).getLong();
                    byte percent = (byte) (100 * progress.applyAsDouble(id));
                    return CompletableFuture.completedFuture(new byte[] {percent});
                });
    }

    /// Whether a member answers on its peer port.
    CompletableFuture<Boolean> isReachable(long id) {
        if (id == leadership.self()) {
            return CompletableFuture.completedFuture(true);
        }
        return peers.call(id, PING, new byte[0], TIMEOUT)
                .handle((reply, failure) -> failure == null);
    }

    /// The number of `members` that are reachable.
    CompletableFuture<Integer> countReachable(List<MemberRecord> members) {
        CompletableFuture<Integer> count = CompletableFuture.completedFuture(0);
        for (MemberRecord member : members) {
            count =
                    count.thenCombine(
                            isReachable(member.id()), (sum, reached) -> reached ? sum + 1 : sum);
        }
        return count;
    }

    /// The part of the leader's log that a follower has, from 0 to 1.
    CompletableFuture<Double> progress(long id) {
        if (leadership.isLeader()) {
            return CompletableFuture.completedFuture(progress.applyAsDouble(id));
        }
        if (leadership.leader().isEmpty()) {
            return StoreError.NO_LEADER.failedFuture();
        }
        byte[] payload = PeerCalls.payload(id);
        return peers.call(leadership.leader().getAsLong(), PROGRESS, payload, TIMEOUT)
                .thenApply(reply -> reply[0] / 100.0);
    }
}
