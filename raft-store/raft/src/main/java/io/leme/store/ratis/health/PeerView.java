package io.leme.store.ratis.health;

import io.leme.store.consensus.Health.Link;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What a member knows of its cluster in one round.
///
/// @param votes false while it withholds its vote
/// @param reports of the other voters that were heard lately, in either direction
/// @param unreached the members that don't answer its calls
record PeerView(
        long self,
        OptionalLong leader,
        boolean votes,
        Set<Long> voters,
        List<HealthReport> reports,
        Set<Long> unreached) {
    boolean isQuorum(long count) {
        return 2 * count > voters.size();
    }

    boolean leads() {
        return leader.equals(OptionalLong.of(self));
    }

    /// 1 if this member counts towards a quorum, and 0 for a learner.
    int ownVotes() {
        return voters.contains(self) ? 1 : 0;
    }

    long count(Predicate<HealthReport> condition) {
        return reports.stream().filter(condition).count();
    }

    /// Whether calls between this member and `peer` work in both directions.
    boolean isLinkedTo(HealthReport peer) {
        return !unreached.contains(peer.member()) && !peer.unreached().contains(self);
    }

    /// The calls of this member and of the reporting ones that get no answer.
    Stream<Link> brokenLinks() {
        return Stream.concat(
                unreached.stream().map(to -> new Link(self, to)),
                reports.stream()
                        .flatMap(peer ->
                                peer.unreached().stream().map(to -> new Link(peer.member(), to))));
    }

    /// The votes that `candidate` can get without this member's.
    long votesFor(HealthReport candidate) {
        return count(peer -> peer.has(HealthReport.Flag.VOTES) && candidate.isLinkedTo(peer));
    }

    /// Whether one of the others that meet `condition` could lead a quorum of them.
    boolean hasQuorumOf(Predicate<HealthReport> condition) {
        return reports.stream()
                .filter(condition)
                .anyMatch(one -> isQuorum(count(condition.and(one::isLinkedTo))));
    }

    /// Whether this member lacks a link to a quorum or to the leader, while the others have theirs.
    boolean isCutOff() {
        boolean lacksLink =
                !isQuorum(ownVotes() + count(this::isLinkedTo))
                        || count(peer -> peer.has(HealthReport.Flag.LEADS) && !isLinkedTo(peer))
                                > 0;
        return lacksLink && hasQuorumOf(_ -> true) && count(this::leadsWithoutQuorum) == 0;
    }

    /// Such a leader is the one that is cut off, and not its followers.
    private boolean leadsWithoutQuorum(HealthReport peer) {
        return peer.has(HealthReport.Flag.LEADS) && !isQuorum(count(peer::isLinkedTo));
    }
}
