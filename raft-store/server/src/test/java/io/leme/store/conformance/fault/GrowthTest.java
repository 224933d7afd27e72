package io.leme.store.conformance.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Promised;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Keys;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.MemberPromoteRequest;
import io.leme.wire.rpc.MemberRemoveRequest;
import io.leme.wire.rpc.PutRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cluster that grows from one member to three and shrinks back while it is written to.
@Tag("process")
@Tag("cluster")
class GrowthTest {
    private static final Duration BOUND = Duration.ofMinutes(2);

    @AutoClose
    private final Cluster places =
            Cluster.prepare(ClusterPlan.of(Program.subject(), 3).withShortTimers(), "growth");

    private final AtomicInteger written = new AtomicInteger();

    @Test
    void nothingIsLostWhileMembersComeAndGo() {
        Member a = start(0);
        write(a, 20);

        long b = add(a, 1, true);
        Member second = start(1);
        Eventually.eventually("the learner is promoted", () -> promote(a, b));
        write(second, 20);
        add(a, 2, false);
        Member third = startedAgainAlone(start(2));
        write(third, 20);
        assertThat(names(third)).containsExactlyInAnyOrder("m1", "m2", "m3");

        remove(second, id(a));
        assertThat(a.awaitEnd(BOUND)).isZero();
        write(second, 20);
        write(third, 20);
        remove(second, id(third));
        assertThat(third.awaitEnd(BOUND)).isZero();
        write(second, 20);

        assertThat(names(second)).containsExactly("m2");
        assertThat(Keys.count(second, "k")).isEqualTo(written.get());
    }

    @Test
    void aMemberThatWasDownDuringItsRemovalEndsAtItsNextStart() {
        try (Cluster cluster =
                Cluster.start(ClusterPlan.of(Program.subject(), 3).withShortTimers(), "removed")) {
            Member leader = cluster.awaitLeader();
            Member removed = cluster.others(leader).getFirst();
            long id = id(removed);
            removed.kill();
            remove(leader, id);

            removed.start();

            assertThat(removed.awaitEnd(BOUND)).as(removed::logTail).isZero();
            assertThat(removed.logTail())
                    .contains("the member has been permanently removed from the cluster");
        }
    }

    private Member start(int place) {
        Member member = places.newcomer(place);
        member.start();
        if (place != 1) {
            member.awaitReady();
        }
        return member;
    }

    /// As kubeadm does it when it upgrades: by its flags, the member is the first and only one.
    private Member startedAgainAlone(Member member) {
        member.terminate();
        member.awaitEnd(Promised.SHUTDOWN);
        member.startWith(
                "--initial-cluster=" + member.name() + "=" + member.peerUrl(),
                "--initial-cluster-state=new");
        member.awaitReady();
        return member;
    }

    private long add(Member asked, int place, boolean learner) {
        String url = places.member(place).peerUrl().toString();
        var request = MemberAddRequest.newBuilder().addPeerURLs(url).setIsLearner(learner);
        return Eventually.poll(
                () -> "a member is added",
                () -> {
                    var answer =
                            asked.client().call(ClusterGrpc.getMemberAddMethod(), request.build());
                    return answer.isAnswered()
                            ? Optional.of(answer.orFail().getMember().getID())
                            : listed(asked)
                                    .filter(each -> each.getPeerURLsList().contains(url))
                                    .map(each -> each.getID())
                                    .findFirst();
                });
    }

    private static boolean promote(Member asked, long id) {
        var request = MemberPromoteRequest.newBuilder().setID(id).build();
        var answer = asked.client().call(ClusterGrpc.getMemberPromoteMethod(), request);
        return answer.isAnswered()
                || listed(asked).anyMatch(each -> each.getID() == id && !each.getIsLearner());
    }

    private static void remove(Member asked, long id) {
        var request = MemberRemoveRequest.newBuilder().setID(id).build();
        Eventually.eventually(
                "a member is removed",
                () -> {
                    var answer = asked.client().call(ClusterGrpc.getMemberRemoveMethod(), request);
                    return answer.isAnswered() || answer.failedWith("member not found");
                });
    }

    private static long id(Member member) {
        return member.status().orFail().getHeader().getMemberId();
    }

    private static List<String> names(Member asked) {
        return listed(asked).map(member -> member.getName()).toList();
    }

    /// Tells whether a change has taken effect whose answer was lost with a leader.
    private static Stream<io.leme.wire.rpc.Member> listed(Member asked) {
        var request = MemberListRequest.newBuilder().setLinearizable(true).build();
        return asked
                .client()
                .settle(ClusterGrpc.getMemberListMethod(), request)
                .orFail()
                .getMembersList()
                .stream();
    }

    /// Each put is acknowledged, in the end.
    private void write(Member asked, int times) {
        for (int i = 0; i < times; i++) {
            var put =
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k%05d".formatted(written.get())))
                            .build();
            Eventually.eventually(
                    "a put is acknowledged",
                    () ->
                            asked.client().call(KVGrpc.getPutMethod(), put)
                                    instanceof CallOutcome.Answered);
            written.incrementAndGet();
        }
    }
}
