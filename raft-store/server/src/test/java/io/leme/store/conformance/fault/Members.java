package io.leme.store.conformance.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.Member;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MoveLeaderRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Moves the leadership among members, and compares them at rest.
final class Members {

    private Members() {}

    /// Has the member that leads hand over to the next one, which must succeed. Returns that one.
    static Member moveLeader(Cluster cluster) {
        return Eventually.poll(() -> "the leader is asked", () -> askLeader(cluster));
    }

    /// Empty if the member no longer leads when it is asked.
    private static Optional<Member> askLeader(Cluster cluster) {
        List<Member> members = cluster.members();
        Member leader = cluster.awaitLeader();
        Member next = members.get((members.indexOf(leader) + 1) % members.size());
        long term = leader.status().orFail().getRaftTerm();
        long target = next.status().orFail().getHeader().getMemberId();
        var request = MoveLeaderRequest.newBuilder().setTargetID(target).build();
        var answer = leader.client().call(MaintenanceGrpc.getMoveLeaderMethod(), request);
        if (answer.failedWith("etcdserver: not leader")) {
            return Optional.empty();
        }
        answer.orFail();
        if (!next.leads()) {
            assertThat(cluster.awaitLeader().status().orFail().getRaftTerm())
                    .as("the successor leads, unless a further election has followed")
                    .isGreaterThan(term + 1);
        }
        return Optional.of(next);
    }

    /// Waits until all members have applied the same entry, and checks that the hash over all keys
    /// and their history is the same on each.
    static void assertSame(List<Member> members) {
        Eventually.eventually(
                "all members have applied the same entry",
                () -> new HashSet<>(applied(members)).size() == 1);
        long revision = Puts.get(members.getFirst(), "any").getHeader().getRevision();
        var hashes = members.stream().map(member -> hashAt(revision, member)).toList();
        if (new HashSet<>(hashes).size() != 1) {
            throw new AssertionError("members differ at revision " + revision + ": " + hashes);
        }
    }

    /// Waits until the member has the revision: a put that nobody waits for any more may still
    /// arrive, and then one member applies it first.
    private static String hashAt(long revision, Member member) {
        var request = HashKVRequest.newBuilder().setRevision(revision).build();
        return Eventually.poll(
                () -> member.name() + " has revision " + revision,
                () -> {
                    var answer = member.client().call(MaintenanceGrpc.getHashKVMethod(), request);
                    if (answer instanceof CallOutcome.Failed<HashKVResponse>(var code, _)
                            && code == Status.Code.OUT_OF_RANGE) {
                        return Optional.empty();
                    }
                    var hash = answer.orFail();
                    return Optional.of(
                            hash.getHash() + " compacted at " + hash.getCompactRevision());
                });
    }

    private static List<Long> applied(List<Member> members) {
        return members.stream()
                .map(member -> member.status().orFail().getRaftAppliedIndex())
                .toList();
    }
}
