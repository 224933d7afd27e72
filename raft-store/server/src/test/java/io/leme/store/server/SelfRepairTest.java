package io.leme.store.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.fixtures.Eventually;
import io.leme.store.consensus.Health.Part;
import io.leme.testbed.fault.FileDamage;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.MoveLeaderRequest;
import io.leme.wire.rpc.StatusRequest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class SelfRepairTest {
    /// Shortens the wait for a quorum that does not come.
    private static final String[] IMPATIENT = {"--election-timeout=50", "--heartbeat-interval=10"};

    private InProcessMember a;
    private InProcessMember b;
    private InProcessMember c;
    private String founders;

    @BeforeEach
    void createMembers(@TempDir Path directory) {
        a = new InProcessMember(directory, "a");
        b = new InProcessMember(directory, "b");
        c = new InProcessMember(directory, "c");
        founders = "--initial-cluster=a=%s,b=%s,c=%s".formatted(a.peerUrl, b.peerUrl, c.peerUrl);
    }

    @AfterEach
    void stopMembers() {
        List.of(a, b, c).forEach(InProcessMember::close);
    }

    @Test
    void aDamagedStateIsCopiedFromTheOthersUpToTheLimit() throws Exception {
        startThree();
        Path known = a.directory.resolve("known-members");
        Eventually.eventually("the members are saved", () -> Files.exists(known));
        for (FileDamage damage : FileDamage.values()) {
            a.stop();
            b.put("before " + damage);
            damage.applyTo(state(), ".sst");

            Files.writeString(
                    known, Files.readString(known, ISO_8859_1).replace(".0.", ". ."), ISO_8859_1);

            a.start(founders);

            assertThat(a.directory.resolve("raft/refilling")).doesNotExist();
            a.awaitReady();
            assertThat(a.all().getKvsList()).isEqualTo(b.all().getKvsList());
        }
        assertThat(a.directory.resolve("state/damaged/CURRENT")).exists();

        a.stop();
        FileDamage.CUT.applyTo(state(), ".sst");
        assertThatThrownBy(() -> a.start(founders))
                .hasMessageContaining("--max-repairs is 3, and there were 3");
    }

    @Test
    void aStateIsRepairedWithoutAQuorumEvenFromAMemberThatIsBehind() throws Exception {
        startThree();
        assertThat(c.all().getCount()).isOne();
        c.stop();
        a.put("second");
        b.stop();
        a.stop();
        FileDamage.CUT.applyTo(state(), ".sst");

        c.start(founders);
        a.start(founders).awaitReady();

        assertThat(a.directory.resolve("state/damaged/CURRENT")).exists();
        assertThat(a.all().getCount()).isEqualTo(2);
        assertThat(c.all().getKvsList()).isEqualTo(a.all().getKvsList());
    }

    @Test
    void aDamagedMemberServesUntilTheOthersCanSpareIt() throws Exception {
        startThree();
        a.stop();
        a.start(founders, "--scrub-interval=10ms").awaitReady();
        c.stop();
        b.put("second");

        Files.delete(segments(a).resolve("raft-meta"));
        a.awaitRounds(Part.FILES, 10);
        a.put("third");

        c.start(founders);
        a.awaitHalt();
        b.put("fourth");
        a.start(founders).awaitReady();
        assertThat(a.all().getCount()).isEqualTo(4);
    }

    @Test
    void aSingleMemberServesWhatIsIntactOfADamagedState() throws Exception {
        a.start().awaitReady();
        a.put("first");
        a.stop();
        a.start("--scrub-interval=10ms").awaitReady();

        Files.delete(state().resolve("CURRENT"));
        a.awaitRounds(Part.FILES, 1);

        a.put("second");
        assertThat(a.all().getCount()).isEqualTo(2);
    }

    @Test
    void aRepairedMemberKnowsOfAMemberThatJoinedMeanwhile() throws Exception {
        startThree();
        try (var d = new InProcessMember(a.directory.getParent(), "d")) {
            a.stop();
            var add =
                    MemberAddRequest.newBuilder().addPeerURLs(d.peerUrl).setIsLearner(true).build();
            var _ = InProcessMember.whenAvailable(() -> b.cluster().memberAdd(add));
            d.start(founders + ",d=" + d.peerUrl, "--initial-cluster-state=existing").awaitReady();
            Eventually.eventually("the change is applied", () -> knows(b, d));
            FileDamage.CUT.applyTo(state(), ".sst");

            a.start(founders);

            assertThat(knows(a, d)).isTrue();
        }
    }

    @Test
    void aMemberWithADamagedLogWithholdsItsVoteUntilItIsRefilled() throws Exception {
        startThree();
        stopAsFollower();
        damageLastEntry();
        long term = savedTerm();

        // At another port, the leader cannot refill it.
        a.start(founders, "--listen-peer-urls=http://127.0.0.1:0").stop();

        assertThat(a.directory.resolve("raft/refilling")).exists();
        assertThat(a.directory.resolve("raft/damaged")).isNotEmptyDirectory();
        assertThat(savedTerm()).isGreaterThanOrEqualTo(term);

        a.start(founders).awaitReady();
        b.stop();
        a.put("after");
        assertThat(a.directory.resolve("raft/refilling")).doesNotExist();
        assertThat(a.all().getCount()).isEqualTo(2);
    }

    @Test
    void withoutAQuorumOfTheOthersNothingIsDiscarded() throws Exception {
        startThree();
        stopAsFollower();
        b.stop();

        damageLastEntry();
        Path log = openSegment();
        byte[] entries = Files.readAllBytes(log);
        assertThatThrownBy(() -> a.start(IMPATIENT))
                .hasMessageContainingAll("the log is damaged", "quorum", "--force-new-cluster");
        c.stop();
        FileDamage.CUT.applyTo(state(), ".sst");
        assertThatThrownBy(() -> a.start(IMPATIENT))
                .hasMessageContainingAll("the state is damaged", "etcdctl member remove")
                .hasMessageContaining("leme member remove");

        assertThat(log).hasBinaryContent(entries);
        assertThat(a.directory.resolve("state/damaged")).doesNotExist();
        c.start(founders);
        b.start(founders).awaitReady();
        a.start(founders).awaitReady();
        assertThat(a.all().getCount()).isOne();
    }

    @Test
    void aSingleMemberFindsAndRepairsDamageToItsLogAndItsVote() throws Exception {
        a.start("--scrub-interval=10ms").awaitReady();
        a.put("first");
        a.put("second");

        flip(openSegment(), Files.readString(openSegment(), ISO_8859_1).indexOf("first"));
        a.awaitHalt();
        a.start("--scrub-interval=10ms").awaitReady();
        Files.delete(segments(a).resolve("raft-meta"));
        a.awaitHalt();
        assertThatThrownBy(() -> a.start("--max-repairs=0"))
                .hasMessageContaining("--max-repairs is 0");
        a.start().awaitReady();

        assertThat(a.all().getCount()).isEqualTo(2);
        assertThat(a.directory.resolve("repairs")).content().hasLineCount(2);
    }

    @Test
    void aSingleMemberWithADamagedStateStartsOnlyWhenTheFileIsPutBack() throws Exception {
        a.start().awaitReady();
        a.put("first");
        a.stop();
        Path table = FileDamage.largest(state(), ".sst");

        flip(table, 1);
        assertThatThrownBy(a::start)
                .hasMessageContainingAll("no other member", "leme snapshot restore");
        flip(table, 1);
        a.start().awaitReady();

        assertThat(a.all().getCount()).isOne();
    }

    @Test
    void aDamagedIdentityIsNamedWithTheWayOut() throws Exception {
        a.start().stop();
        Path file = a.directory.resolve("member.properties");
        Files.writeString(file, Files.readString(file).replace("member-id", "member-ie"));

        assertThatThrownBy(a::start)
                .hasMessageContainingAll(file + " is damaged", "etcdctl member remove")
                .hasMessageContaining("leme member remove");
    }

    @Test
    void aForcedNewClusterIsNotRepairedFromTheMembersThatItHasLeft() throws Exception {
        startThree();
        a.stop();
        a.start(founders, "--force-new-cluster").awaitReady();
        a.stop();
        for (int i = 0; i < 10; i++) {
            b.put("old cluster");
        }
        FileDamage.CUT.applyTo(state(), ".sst");

        assertThatThrownBy(() -> a.start(founders))
                .hasMessageContaining("there is no other member");
        // Their terms still tell.
        Files.delete(a.directory.resolve("raft/former-members"));
        assertThatThrownBy(() -> a.start(founders, IMPATIENT[0], IMPATIENT[1]))
                .hasMessageContaining("has a state that fits");
    }

    private void startThree() throws Exception {
        for (InProcessMember member : List.of(a, b, c)) {
            member.start(founders, "--strict-reconfig-check=false");
        }
        for (InProcessMember member : List.of(a, b, c)) {
            member.awaitReady();
        }
        a.put("first");
    }

    private static boolean knows(InProcessMember member, InProcessMember other) {
        try {
            return Files.readString(segments(member).resolve("raft-meta.conf"), ISO_8859_1)
                    .contains(":" + other.peerPort);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private long savedTerm() throws IOException {
        return Long.parseLong(
                Files.readAllLines(segments(a).resolve("raft-meta")).get(1).replace("term=", ""));
    }

    /// Leaves the log of `a` with an open segment. A leader that stops hands over, and the new term
    /// may close its segment.
    private void stopAsFollower() {
        var status = StatusRequest.getDefaultInstance();
        long successor =
                MaintenanceGrpc.newBlockingStub(c.channel())
                        .status(status)
                        .getHeader()
                        .getMemberId();
        var maintenance = MaintenanceGrpc.newBlockingStub(a.channel());
        InProcessMember.whenAvailable(() -> {
            var own = maintenance.status(status);
            return own.getLeader() == own.getHeader().getMemberId()
                    ? maintenance.moveLeader(
                            MoveLeaderRequest.newBuilder().setTargetID(successor).build())
                    : own;
        });
        a.put("first");
        a.stop();
    }

    private void damageLastEntry() throws IOException {
        flip(openSegment(), Files.size(openSegment()) - 6);
    }

    private static void flip(Path path, long at) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(at);
            int before = file.read();
            file.seek(at);
            file.write(before ^ 1);
        }
    }

    private Path state() {
        return a.directory.resolve("state/current");
    }

    private Path openSegment() throws IOException {
        return FileDamage.largest(segments(a), "log_inprogress");
    }

    private static Path segments(InProcessMember member) throws IOException {
        try (Stream<Path> files = Files.walk(member.directory.resolve("raft"), 2)) {
            return files.filter(file -> file.endsWith("current")).findAny().orElseThrow();
        }
    }
}
