package io.leme.store.conformance.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.SharedCluster;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Pauses processes for several election timeouts, as a debugger, a suspended virtual machine or a
/// lack of processor time does. A leader stays leader unless another member was elected.
@Tag("process")
@Tag("cluster")
class PauseTest {
    /// The election timeout of the shared cluster is 3 s.
    private static final Duration PAUSE = Duration.ofMillis(7500);

    /// As many election timeouts of the single member.
    private static final Duration SHORT_PAUSE = Duration.ofMillis(1250);

    private static final Duration ONE_PUT = Duration.ofMinutes(1);

    @Test
    void aSingleMemberStaysLeaderAndKeepsItsLeases() {
        var plan =
                ClusterPlan.of(Program.subject(), 1)
                        .withFlags("--heartbeat-interval=50", "--election-timeout=500");
        try (var cluster = Cluster.start(plan, "pause-puts")) {
            Member member = cluster.awaitLeader();
            long term = term(member);
            long lease = grant(member, 600);
            try (var writers = new Writers(List.of(member))) {
                for (int time = 0; time < 2; time++) {
                    writers.awaitWrites(50);
                    pause(List.of(member), SHORT_PAUSE);
                }
                writers.awaitWrites(50);
            }

            assertThat(secondsLeft(member, lease)).isPositive();
            assertThat(term(member)).isEqualTo(term);
        }
    }

    @Test
    void theLeaderStaysWhenTheWholeClusterWasPaused() {
        Cluster cluster = SharedCluster.of(Program.subject());
        Member leader = cluster.awaitLeader();
        long term = term(leader);
        pause(cluster.members(), PAUSE);
        for (Member member : cluster.members()) {
            assertThat(Puts.put(member, "after", "all", ONE_PUT).isAnswered()).isTrue();
        }
        assertThat(term(leader)).isEqualTo(term);
    }

    @Test
    void aFollowerThatWasPausedDeposesNobody() {
        Cluster cluster = SharedCluster.of(Program.subject());
        Member leader = cluster.awaitLeader();
        long term = term(leader);
        Member follower = cluster.others(leader).getFirst();
        pause(List.of(follower), PAUSE);
        assertThat(Puts.put(follower, "after", "one", ONE_PUT).isAnswered()).isTrue();
        assertThat(term(leader)).isEqualTo(term);
    }

    private static void pause(List<Member> members, Duration length) {
        members.forEach(Member::pause);
        try {
            LockSupport.parkNanos(length.toNanos());
        } finally {
            members.forEach(Member::resume);
        }
    }

    private static long term(Member member) {
        return member.status().orFail().getRaftTerm();
    }

    private static long grant(Member member, long ttlSeconds) {
        var request = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
        return member.client().call(LeaseGrpc.getLeaseGrantMethod(), request).orFail().getID();
    }

    private static long secondsLeft(Member member, long lease) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        return member.client()
                .call(LeaseGrpc.getLeaseTimeToLiveMethod(), request)
                .orFail()
                .getTTL();
    }
}
