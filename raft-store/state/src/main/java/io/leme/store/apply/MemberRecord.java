package io.leme.store.apply;

import java.util.List;

/// A member of the cluster. One that has not started yet has no name and no client URLs. A learner
/// does not vote.
public record MemberRecord(
        long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
    public MemberRecord {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /// Creates a voting member.
    public MemberRecord(long id, String name, List<String> peerUrls, List<String> clientUrls) {
        this(id, name, peerUrls, clientUrls, false);
    }

    public MemberRecord withLearner(boolean isLearner) {
        return new MemberRecord(id, name, peerUrls, clientUrls, isLearner);
    }
}
