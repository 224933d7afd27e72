package io.leme.client.maintenance;

import java.util.List;

/// Status of one member: version, database size and Raft state.
///
/// @param version of the server, such as `3.6.0`
/// @param raft its leader, term and log indexes
/// @param learner receives the log but does not vote
/// @param errors error texts; empty if there is none
public record MemberStatus(
        Identity identity,
        String version,
        Size size,
        RaftPosition raft,
        boolean learner,
        List<String> errors) {
    public MemberStatus {
        errors = List.copyOf(errors);
    }

    /// @param clusterId unsigned
    /// @param memberId unsigned
    /// @param revision the store's revision on this member
    public record Identity(long clusterId, long memberId, long revision) {}

    /// @param totalBytes size of the database on disk
    /// @param usedBytes the part of it that is in use
    /// @param quotaBytes the size at which the member refuses writes; 0 if it reports none
    public record Size(long totalBytes, long usedBytes, long quotaBytes) {
        public Size(long totalBytes, long usedBytes) {
            this(totalBytes, usedBytes, 0);
        }
    }

    /// @param leaderId unsigned member id; 0 if the member knows no leader
    public record RaftPosition(long leaderId, long term, long committedIndex, long appliedIndex) {}

    /// Whether this member reports itself as the leader.
    public boolean isLeader() {
        return raft.leaderId() != 0 && raft.leaderId() == identity.memberId();
    }
}
