package io.leme.store.conformance.lifecycle;

import static io.leme.store.StoreCalls.putRequest;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Keys;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.MemberSettings;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.SharedCluster;
import io.leme.wire.rpc.KVGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Starts that must not succeed, and some that must although flags or the disk say otherwise.
@Tag("process")
@Tag("cluster")
class BadStartTest {
    private static final Duration REFUSED = Duration.ofMinutes(2);
    private static final int PUTS = 50;

    /// How much there is of a record that was not written to its end.
    private static final List<Integer> TORN_BYTES = List.of(3, 40);

    @Test
    void everyWrongFlagIsNamedInOneMessage() {
        try (var cluster = Cluster.prepare(ClusterPlan.of(Program.LEME, 1), "wrong-flags")) {
            var settings =
                    cluster.member(0)
                            .settings()
                            .withFlags(
                                    List.of(
                                            "--no-such-flag=1",
                                            "--nor-this",
                                            "--heartbeat-interval=fast",
                                            "--max-txn-ops=-1",
                                            "--log-level=loud"));
            String said = refusal(settings, "wrong flags");

            assertThat(said)
                    .contains("no-such-flag")
                    .contains("nor-this")
                    .contains("heartbeat-interval")
                    .contains("max-txn-ops")
                    .contains("log-level");
        }
    }

    @Test
    void theDirectoryOfAnotherMemberIsRefused() {
        Cluster cluster = SharedCluster.of(Program.LEME);
        Member a = cluster.others(cluster.awaitLeader()).getFirst();
        Member b = cluster.others(a).getFirst();
        a.kill();
        var freePorts =
                List.of(
                        "--listen-client-urls=http://127.0.0.1:0",
                        "--listen-peer-urls=http://127.0.0.1:0");
        String said =
                refusal(
                        b.settings().withFlags(freePorts).withDirectory(a.settings().directory()),
                        "directory of another member");

        assertThat(said).contains(a.settings().directory() + " holds data of member");
    }

    @Test
    void aFounderStaysWhoItIsWhateverItsFirstFlagsSayLater() {
        Cluster cluster = SharedCluster.of(Program.LEME);
        Member member = cluster.others(cluster.awaitLeader()).getFirst();
        member.kill();
        write(cluster.awaitLeaderAmong(cluster.others(member)), "key-");
        var settings =
                member.settings()
                        .withFlags(
                                List.of(
                                        "--initial-cluster-token=another",
                                        "--initial-cluster-state=existing"));

        try (var again = new Member(Program.LEME, settings)) {
            again.start();
            again.awaitReady();

            assertThat(Keys.count(again, "key-")).isEqualTo(PUTS);
        }
    }

    @Test
    void aDirectoryInUseIsRefused() {
        try (var cluster = Cluster.start(ClusterPlan.of(Program.LEME, 1), "in-use")) {
            assertThat(refusal(cluster.member(0).settings(), "directory in use"))
                    .contains(cluster.member(0).settings().directory().toString());
        }
    }

    @Test
    void aStateOfALaterVersionIsRefused() {
        try (var cluster = Cluster.start(ClusterPlan.of(Program.LEME, 1), "later-version")) {
            Member member = cluster.member(0);
            member.terminate();
            member.awaitEnd(REFUSED);
            StateFiles.markAsFormat(member, 8);

            assertThat(refusal(member.settings(), "state of a later version"))
                    .contains("--data-dir", member.settings().directory().toString(), "format 8");
        }
    }

    @Test
    void aTornTailOfTheLogIsRepairedAndFilledAgainByTheOthers() {
        Cluster cluster = SharedCluster.of(Program.LEME);
        for (int bytes : TORN_BYTES) {
            Member torn = cluster.others(cluster.awaitLeader()).getFirst();
            String keys = bytes + "-bytes-";
            write(cluster.awaitLeader(), keys);
            torn.kill();
            LogFiles.tearTail(torn, bytes);
            torn.start();
            torn.awaitReady();

            assertThat(Keys.count(torn, keys)).isEqualTo(PUTS);
        }
    }

    @Test
    void aCorruptMiddleOfTheLogStopsTheStartWithAClearMessage() {
        try (var cluster = Cluster.start(ClusterPlan.of(Program.LEME, 1), "corrupt")) {
            Member member = cluster.member(0);
            write(member, "key-");
            member.kill();
            LogFiles.corruptMiddle(member);

            assertThat(refusal(member.settings(), "corrupt log"))
                    .contains("is damaged at byte", "no other member", "leme snapshot restore");
        }
    }

    @Test
    void aMemberThatFindsDamageRestartsAndRepairsItselfWithoutASupervisor() throws IOException {
        var plan = ClusterPlan.of(Program.LEME, 1).withFlags("--scrub-interval=100ms");
        try (var cluster = Cluster.start(plan, "restart")) {
            Member member = cluster.member(0);
            write(member, "key-");

            Files.delete(LogFiles.newestSegment(member).resolveSibling("raft-meta"));

            Eventually.eventually(
                    "the repair", () -> String.join("", member.log()).contains("repaired the log"));
            member.awaitReady();
            assertThat(Keys.count(member, "key-")).isEqualTo(PUTS);
        }
    }

    /// Starts a member that must refuse, and returns what it said.
    private static String refusal(MemberSettings settings, String title) {
        var own = settings.withLog(settings.log().resolveSibling(title.replace(' ', '-') + ".log"));
        DurableFiles.deleteTree(own.log());
        try (var member = new Member(Program.LEME, own)) {
            member.start();
            int code = member.awaitEnd(REFUSED);
            String said = String.join("\n", member.log());

            assertThat(code).as(said).isBetween(1, 127);
            LogLines.assertNoTrace(member);
            return said;
        }
    }

    private static void write(Member member, String keys) {
        for (int i = 0; i < PUTS; i++) {
            var request = putRequest(keys + i, "value of key " + i);
            Eventually.eventually(
                    "a put is acknowledged",
                    () -> member.client().call(KVGrpc.getPutMethod(), request).isAnswered());
        }
    }
}
