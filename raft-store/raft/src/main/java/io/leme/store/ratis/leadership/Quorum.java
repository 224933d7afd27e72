package io.leme.store.ratis.leadership;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/// Majorities of the voting members. While membership changes, a majority of the old members and
/// one of the new members are needed (joint consensus).
final class Quorum {
    private Quorum() {}

    /// @param agrees whether another member agrees; `self` always does
    static boolean reached(
            RaftConfiguration configuration, RaftPeerId self, Predicate<RaftPeerId> agrees) {
        Predicate<RaftPeerId> counts = id -> id.equals(self) || agrees.test(id);
        return isMajority(configuration.getCurrentPeers(), counts)
                && (configuration.getPreviousPeers().isEmpty()
                        || isMajority(configuration.getPreviousPeers(), counts));
    }

    /// All voting members, old and new.
    static Set<RaftPeerId> voters(RaftConfiguration configuration) {
        Set<RaftPeerId> ids = new HashSet<>();
        configuration.getCurrentPeers().forEach(peer -> ids.add(peer.getId()));
        configuration.getPreviousPeers().forEach(peer -> ids.add(peer.getId()));
        return ids;
    }

    static boolean isOnlyVoter(RaftConfiguration configuration, RaftPeerId self) {
        return reached(configuration, self, id -> false);
    }

    private static boolean isMajority(Collection<RaftPeer> voters, Predicate<RaftPeerId> counts) {
        int agreeing = 0;
        for (RaftPeer voter : voters) {
            agreeing += counts.test(voter.getId()) ? 1 : 0;
        }
        return 2 * agreeing > voters.size();
    }
}
