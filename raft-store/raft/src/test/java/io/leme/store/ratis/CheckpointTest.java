package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.store.consensus.CommittedLog;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.ratis.checkpoint.RepairSource;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.Retention;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One of three members is away while the others write more than their logs keep.
@Tag("cluster")
class CheckpointTest {
    private static final Retention SHORT = new Retention(50, 20, 8 << 10);

    private static final int MORE_THAN_KEPT = 250;

    @TempDir Path directory;
    @AutoClose private Cluster cluster;
    private int away;

    @BeforeEach
    void aMemberIsAwayWhileTheLogIsPurged() {
        cluster = Cluster.start(directory, 3, SHORT, Optional.empty());
        away = cluster.follower().member();
        get(cluster.leader().submit("before"));
        cluster.stop(away);
        write(MORE_THAN_KEPT);
        eventually("the log is purged", () -> firstLogIndex(leader()) > 100);
    }

    @Test
    void itCatchesUpByACheckpointAndThenByTheLog() throws IOException {
        cluster.start(away);

        eventually("it catches up", this::equalsTheLeader);
        write(10);
        eventually("it follows the log", this::equalsTheLeader);
        assertThat(firstLogIndex(cluster.node(away).log())).isGreaterThan(100);
        assertThat(cluster.node(away).halts()).isEmpty();
        CommittedLog applied = cluster.node(away).log().committedLog();
        long last = cluster.node(away).state().applied().index();
        assertThat(applied.read(1, 1, 1)).as("an entry from before the checkpoint").isEmpty();
        assertThat(applied.read(last, last, 1)).hasSize(1);
        eventually("both sides count it", () -> copies(true) > 0 && copies(false) > 0);
    }

    @Test
    void anEmptyMemberCatchesUpAndRestartsFromWhatItGot() throws IOException {
        DurableFiles.remove(directory.resolve("member" + away));
        cluster.start(away);
        eventually("it catches up", this::equalsTheLeader);

        cluster.stop(away);
        write(10);
        cluster.start(away);
        eventually("it catches up again", this::equalsTheLeader);
        assertThat(cluster.node(away).halts()).isEmpty();
    }

    @Test
    void theLogIsHeldDuringASlowCopyAndPurgedAfterIt() {
        var received = new AtomicInteger();
        cluster.isolate(away);
        cluster.start(away);
        cluster.node(away)
                .state()
                .whenReceived(() -> {
                    if (received.incrementAndGet() == 1) {
                        write(MORE_THAN_KEPT);
                    }
                });
        long copied = leader().leadership().appliedIndex();

        cluster.reconnect(away);

        eventually("it catches up", this::equalsTheLeader);
        assertThat(received).hasValue(1);
        eventually(
                "the log is purged again",
                () -> {
                    write(1);
                    return firstLogIndex(leader()) > copied + 100;
                });
    }

    /// Each read makes the leader send heartbeats, which the member refuses until it has the copy.
    @Test
    void itCatchesUpWhileTheLeaderConfirmsReads() {
        ReadIndex reads = leader().readIndex();
        var confirmed = new AtomicInteger();
        cluster.isolate(away);
        cluster.start(away);
        // The copy takes so long that the leader's pauses after refusals grow.
        cluster.node(away)
                .state()
                .whenReceived(() -> {
                    confirmed.set(0);
                    eventually("reads go on", () -> confirmed.get() > 100);
                });
        cluster.reconnect(away);

        eventually(
                "it catches up",
                () -> {
                    get(reads.confirmLeadership());
                    confirmed.incrementAndGet();
                    return equalsTheLeader();
                });
    }

    /// As after a crash between the arrival of a copy and its way into the state's place.
    @Test
    void whoHasTheCopyAndAnOldLogGoesOn() throws IOException {
        Path log = cluster.settings(away).directory();
        Path oldLog = directory.resolve("old-log");
        Cluster.copy(log, oldLog);
        cluster.isolate(away);
        cluster.start(away);
        cluster.node(away)
                .state()
                .whenReceived(() -> {
                    try {
                        Files.copy(
                                log.resolve("applied"),
                                oldLog.resolve("applied"),
                                StandardCopyOption.REPLACE_EXISTING);
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                });
        cluster.reconnect(away);
        eventually("it has the copy", this::equalsTheLeader);
        cluster.stop(away);
        DurableFiles.remove(log);
        Files.move(oldLog, log);

        cluster.start(away);

        write(10);
        eventually("it follows the log", this::equalsTheLeader);
        assertThat(copies(false)).as("copies that it needed besides").isZero();
        assertThat(cluster.node(away).halts()).isEmpty();
    }

    /// The next leader's log is enough for it, so that one would not offer a copy.
    @Test
    void itGoesOnFromTheCopyOfAFormerLeader() {
        int former = cluster.others(away).getFirst();
        int next = cluster.others(away).getLast();
        cluster.start(away);
        eventually("it catches up", this::equalsTheLeader);
        cluster.stop(next);
        cluster.retain(next, Retention.DEFAULT);
        cluster.start(next);
        eventually("that one is back", () -> equal(next, away));
        cluster.stop(away);
        lead(former);
        long earlier = firstLogIndex(cluster.node(next).log());
        write(MORE_THAN_KEPT);
        eventually("the leader's log begins later", () -> firstLogIndex(leader()) > earlier + 100);

        cluster.isolate(away);
        cluster.start(away);
        cluster.node(away)
                .state()
                .whenReceived(() -> {
                    lead(next);
                    write(10);
                });
        cluster.reconnect(away);

        eventually("it follows the log", this::equalsTheLeader);
        assertThat(firstLogIndex(leader())).isEqualTo(earlier);
        assertThat(cluster.node(away).halts()).isEmpty();
    }

    /// The election writes a configuration that is newer than the copy.
    @Test
    void theCopyForARepairOutlastsAnElection() throws IOException {
        int former = cluster.leaderAmong(cluster.others(away)).member();
        int next = cluster.others(away).stream().filter(it -> it != former).findAny().orElseThrow();
        RatisSettings settings = cluster.settings(away);
        List<Member> sender = settings.members().stream().filter(it -> it.id() == former).toList();
        List<Path> installed = new ArrayList<>();

        try (var source = new RepairSource(settings, sender, Lineage.NONE)) {
            source.fetch(
                    sender.getFirst(),
                    _ -> {
                        lead(next);
                        write(1);
                        eventually("the sender follows", () -> equal(former, next));
                    },
                    installed::add);
        }

        assertThat(installed).hasSize(1);
    }

    private void lead(int member) {
        if (leader().leadership().self() != member) {
            get(leader().leadership().transferTo(member, Duration.ofMinutes(2)));
        }
    }

    /// Those that members sent to the one that was away, or those that it received.
    private long copies(boolean sent) {
        return cluster.others(away).stream()
                .mapToLong(other ->
                        sent
                                ? peer(other, away).sentSnapshots().successes()
                                : peer(away, other).receivedSnapshots().successes())
                .sum();
    }

    private PeerCounters peer(int member, int other) {
        return cluster.node(member).log().peerStats().peers().get((long) other);
    }

    private RatisNode leader() {
        return cluster.leaderAmong(cluster.others(away)).log();
    }

    private boolean equalsTheLeader() {
        return equal(away, cluster.leaderAmong(cluster.others(away)).member());
    }

    private boolean equal(int member, int other) {
        return cluster.node(member).state().lines().equals(cluster.node(other).state().lines());
    }

    private void write(int lines) {
        for (int i = 0; i < lines; i++) {
            assertThat(
                            get(
                                    cluster.leaderAmong(cluster.others(away))
                                            .submit("line " + i + " " + "x".repeat(100))))
                    .isEqualTo(new Outcome.Committed());
        }
    }

    private static long firstLogIndex(RatisNode node) {
        return node.division().getRaftLog().getStartIndex();
    }
}
