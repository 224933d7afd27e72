package io.leme.store.ratis.replication;

import java.util.Collection;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.util.LifeCycle;

/// The appender of a follower that has another one, or has left. It sends nothing, under an id that
/// no member has.
///
/// A new leader starts an appender for every voter and then one for every learner, in both halves
/// of a joint configuration. A member that is promoted or demoted is a learner in one and a voter
/// in the other. Ratis counts the replies that the second appender gets, and fails on the equal ids
/// after it has declared itself leader. And it never stops the appender of a member that is only in
/// the old half, although its first entry ends that half.
///
/// Tests: `PromotionTest`, `LeavingTest`.
public final class DuplicateFollowerAppender extends LogAppenderBase {
    public DuplicateFollowerAppender(
            RaftServer.Division division, LeaderState state, FollowerInfo follower) {
        super(division, state, follower);
    }

    /// Whether a new leader's first appender for this follower is one too many.
    public static boolean isNeeded(RaftServer.Division division, RaftPeerId follower) {
        RaftConfiguration configuration = division.getRaftConf();
        return Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                .anyMatch(role ->
                        contains(configuration.getPreviousPeers(role), follower)
                                && !contains(configuration.getCurrentPeers(role), follower));
    }

    private static boolean contains(Collection<RaftPeer> peers, RaftPeerId id) {
        return peers.stream().anyMatch(peer -> peer.getId().equals(id));
    }

    @Override
    public RaftPeerId getFollowerId() {
        return RaftPeerId.valueOf(getFollower().getId() + "-unused");
    }

    @Override
    public void start() {}

    @Override
    public void run() {}

    @Override
    public long getCallId() {
        return 0;
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }

    @Override
    public boolean isRunning() {
        return false;
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        return CompletableFuture.completedFuture(LifeCycle.State.CLOSED);
    }
}
