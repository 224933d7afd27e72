package io.leme.store.conformance.lifecycle;

import static io.leme.store.StoreCalls.putRequest;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Keys;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.SharedCluster;
import io.leme.wire.rpc.KVGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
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
        String said =
                refusal(
                        "wrong-flags",
                        "--no-such-flag=1",
                        "--nor-this",
                        "--heartbeat-interval=fast",
                        "--max-txn-ops=-1",
                        "--log-level=loud");

        assertThat(said)
                .contains(
                        "no-such-flag",
                        "nor-this",
                        "heartbeat-interval",
                        "max-txn-ops",
                        "log-level");
    }

    @Test
    void theDirectoryOfAnotherMemberIsRefused() {
        Cluster cluster = SharedCluster.of(Program.LEME);
        Member a = cluster.others(cluster.awaitLeader()).getFirst();
        Member b = cluster.others(a).getFirst();
        a.kill();
        String[] flags =
                Stream.concat(
                                Stream.of(b.identityAfter()),
                                Stream.of("--data-dir=" + a.directory()))
                        .toArray(String[]::new);
        String said = refusal("directory-of-another", flags);

        assertThat(said).contains(a.directory() + " holds data of member");
    }

    @Test
    void aFounderStaysWhoItIsWhateverItsFirstFlagsSayLater() {
        Cluster cluster = SharedCluster.of(Program.LEME);
        Member member = cluster.others(cluster.awaitLeader()).getFirst();
        member.kill();
        write(cluster.awaitLeaderAmong(cluster.others(member)), "key-");

        member.startWith("--initial-cluster-token=another", "--initial-cluster-state=existing");
        member.awaitReady();

        assertThat(Keys.count(member, "key-")).isEqualTo(PUTS);
    }

    @Test
    void aDirectoryInUseIsRefused() {
        try (var cluster = Cluster.start(ClusterPlan.of(Program.LEME, 1), "in-use")) {
            assertThat(refusal("in-use-refused", cluster.member(0).identityAfter()))
                    .contains(cluster.member(0).directory().toString());
        }
    }

    @Test
    void aStateOfALaterVersionIsRefused() {
        try (var cluster = Cluster.start(ClusterPlan.of(Program.LEME, 1), "later-version")) {
            Member member = cluster.member(0);
            member.terminate();
            member.awaitEnd(REFUSED);
            StateFiles.markAsFormat(member, 9);

            assertThat(refusal("later-version-refused", member.identityAfter()))
                    .contains("--data-dir", member.directory().toString(), "format 9");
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

            assertThat(refusal("corrupt-refused", member.identityAfter()))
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

    /// Starts a new process that must refuse these flags, and returns what it said.
    private static String refusal(String title, String... flags) {
        try (var cluster = Cluster.prepare(ClusterPlan.of(Program.LEME, 1), title)) {
            Member member = cluster.member(0);
            member.startWith(flags);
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
