package org.apache.ratis.server.impl;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/// Decides whether a leader tells a follower that it is still *initializing*: being brought up to
/// date before it joins.
///
/// Every request of a leader carries this flag. An initializing member starts no election, neither
/// by itself nor on request; one that was told once that it has joined remembers it. Ratis sends
/// wrong flags:
///
/// - The leader that added a learner calls it initializing for as long as it leads. After its
///   promotion the member could not take over the leadership, nor stand when the leader is gone.
/// - Every later leader tells a learner that it has joined. If the learner has not restarted since
///   it was added, it would stand for election without a vote, and end. So would a member whose
///   promotion is in the log but has not reached it yet.
///
/// The leader also marks members that have caught up. While another member is being added, Ratis
/// waits for all members without a mark, gives up when one of them is silent, and never sends them
/// anything again. So learners get the mark too, although they are still called initializing.
///
/// Test: `LearnerJoinTest`.
public final class InitializingFlag {
    private InitializingFlag() {}

    /// Called before each request to the follower. Marks a voter that has the entry of its
    /// promotion in its log, and a learner that was offered a snapshot: Ratis offers new members
    /// one, and takes members without a mark for new. Marks nobody while a member is being added,
    /// because Ratis looks for members without a mark then.
    ///
    /// @return whether the follower has no vote, or doesn't know of it yet
    public static boolean isSet(
            RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
        FollowerInfoImpl known = (FollowerInfoImpl) follower;
        RaftConfiguration configuration = division.getRaftConf();
        boolean votes =
                configuration.getPeer(known.getId(), RaftPeerRole.FOLLOWER) != null
                        && known.getMatchIndex() >= configuration.getLogEntryIndex();
        boolean learns =
                !votes
                        && configuration.getPeer(known.getId(), RaftPeerRole.LISTENER) != null
                        && known.hasAttemptedToInstallSnapshot();
        if ((votes || learns)
                && !known.isCaughtUp()
                && !((LeaderStateImpl) leader).inStagingState()) {
            known.catchUp();
        }
        return !votes;
    }
}
