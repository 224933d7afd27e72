package io.leme.store.command;

import java.util.List;

/// The replicated relation of a cluster to the one that it follows, its source.
///
/// @param session the only one whose [FollowChange.Copy] commands are accepted
/// @param generation counts the breaks in the history: snapshots and forced promotions
/// @param fence of the latest attempt at a promotion
/// @param revision at the latest promotion or demotion
/// @param outcome of the latest attempt, for people
public record FollowState(
        Phase phase,
        Source source,
        long session,
        long generation,
        Fence fence,
        long revision,
        String outcome) {
    public static final FollowState NONE =
            new FollowState(Phase.NONE, new Source(List.of(), 0, 0, 0), 0, 0, new Fence(0), 0, "");

    public enum Phase {
        NONE,
        IMPORTING,
        FOLLOWING,
        PROMOTING,
        PROMOTED
    }

    /// @param clusterId 0 while no member of the source continues the history of the standby
    /// @param promotions that the data had been through at the source
    /// @param bumpRevision of the empty row that `etcdutl snapshot restore --bump-revision` leaves,
    ///   which counts in the source's hashes; 0 if there is none
    public record Source(
            List<String> endpoints, long clusterId, long promotions, long bumpRevision) {
        public Source {
            endpoints = List.copyOf(endpoints);
        }

        public Source at(List<String> newEndpoints, long newClusterId) {
            return new Source(newEndpoints, newClusterId, promotions, bumpRevision);
        }

        public Source withPromotions(long count) {
            return new Source(endpoints, clusterId, count, bumpRevision);
        }

        public Source withBumpRevision(long revision) {
            return new Source(endpoints, clusterId, promotions, revision);
        }
    }

    /// Whether keys, leases and users change only as those of the source do.
    public boolean isFollower() {
        return phase != Phase.NONE && phase != Phase.PROMOTED;
    }

    /// Whether the cluster has a copy whose history the source continues, as far as is known.
    public boolean isCurrentCopy() {
        return isFollower() && phase != Phase.IMPORTING && source.clusterId != 0;
    }

    /// Whether the cluster keeps a whole copy to which its source can add nothing.
    public boolean hasDiverged() {
        return phase == Phase.FOLLOWING && source.clusterId == 0;
    }

    /// Whether both are in the same phase of the same attempt.
    public boolean isSameStep(FollowState other) {
        return phase == other.phase && fence.equals(other.fence);
    }

    public long promotions() {
        return source.promotions + (phase == Phase.PROMOTED ? 1 : 0);
    }

    public FollowState withSession(long next) {
        return new FollowState(phase, source, next, generation, fence, revision, outcome);
    }

    public FollowState withSource(Source next) {
        return new FollowState(phase, next, session, generation, fence, revision, outcome);
    }

    public FollowState withFence(Fence next) {
        return new FollowState(phase, source, session, generation, next, revision, outcome);
    }

    /// Discards all keys and leases.
    public FollowState importing() {
        return new FollowState(Phase.IMPORTING, source, session, generation + 1, fence, 0, outcome);
    }

    public FollowState imported(long bumpRevision) {
        return withSource(source.withBumpRevision(bumpRevision)).in(Phase.FOLLOWING, 0, outcome);
    }

    public FollowState promoting() {
        return withFence(fence.next()).in(Phase.PROMOTING, 0, "");
    }

    /// Uses up an attempt, so that a plan from before can no longer be carried out.
    public FollowState aborted(String reason) {
        return withFence(fence.next()).in(Phase.FOLLOWING, 0, reason);
    }

    /// Refused unless the cluster is at `lastRevision`.
    public FollowState promoted(long lastRevision, String remark) {
        return in(Phase.PROMOTED, lastRevision, remark);
    }

    /// Skips to `bumpedRevision`, and compacts there.
    public FollowState forced(long bumpedRevision, String remark) {
        return new FollowState(
                Phase.PROMOTED, source, session, generation + 1, fence, bumpedRevision, remark);
    }

    /// Turns a fenced cluster into a standby of its successor, and removes the fence. Refused
    /// unless the cluster is fenced at `lastRevision`.
    public FollowState demoted(long lastRevision) {
        return in(Phase.FOLLOWING, lastRevision, "");
    }

    private FollowState in(Phase next, long atRevision, String text) {
        return new FollowState(next, source, session, generation, fence, atRevision, text);
    }
}
