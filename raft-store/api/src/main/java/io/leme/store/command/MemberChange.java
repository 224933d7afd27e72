package io.leme.store.command;

import java.util.List;

/// A change of the cluster's members. The membership of the Raft group is changed to match it
/// afterwards.
public sealed interface MemberChange extends Command {
    long id();

    /// Adds a member that has not started yet. Its id was generated before the command was
    /// proposed.
    record Add(long id, List<String> peerUrls, boolean learner) implements MemberChange {
        public Add {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /// Removes a member permanently: its id cannot be added again.
    record Remove(long id) implements MemberChange {}

    record Update(long id, List<String> peerUrls) implements MemberChange {
        public Update {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /// Promotes a learner to a voting member.
    record Promote(long id) implements MemberChange {}
}
