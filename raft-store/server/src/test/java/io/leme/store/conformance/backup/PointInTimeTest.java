package io.leme.store.conformance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.fixtures.Eventually;
import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.base.KeyInterval;
import io.leme.store.cli.snapshot.ArchiveFolder;
import io.leme.store.cli.snapshot.CommandRun;
import io.leme.store.command.Range;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.mvcc.ReadView;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.history.HistoryGrpc;
import io.leme.wire.history.LocateRequest;
import io.leme.wire.history.LocateResponse;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.KVGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Under load and with killed leaders, a restore gives what the cluster had at that moment.
@Tag("process")
@Tag("cluster")
final class PointInTimeTest {
    private static final int MOMENTS = 20;
    private static final Set<Integer> KILLS = Set.of(6, 13);

    private final long seed = Long.getLong("leme.seed", 1);
    private final Random random = new Random(seed);
    private final WatchedHistory history = new WatchedHistory();

    /// The revision that the running cluster has named for each time.
    private final NavigableMap<Long, Long> moments = new TreeMap<>();

    @TempDir private Path directory;
    private ArchiveFolder folder;

    @Test
    void restoresToRandomMomentsGiveTheKeysOfEach() throws IOException {
        folder = ArchiveFolder.in(directory);
        var plan =
                ClusterPlan.of(Program.LEME, 3)
                        .withFlags(
                                folder.urlFlag(),
                                folder.keysFlag(),
                                "--archive-base-interval=4s",
                                // A leader that had got a copy of the state would leave a gap.
                                "--snapshot-catchup-entries=1000000")
                        .withShortTimers();
        try (var cluster = Cluster.start(plan, "point-in-time")) {
            folder.awaitHead(1);
            try (var load = new MixedLoad(cluster.members(), random)) {
                recordMoments(cluster, load);
            }
            folder.awaitHead(2);
            cluster.members().forEach(Member::killIfRunning);

            assertThat(CommandRun.verify(folder.archiveFlag(), folder.keysFlag()).outputWith(0))
                    .containsOnlyOnce("timeline ")
                    .doesNotContain("of which 0 equal a replay");
            assertThat(moments).hasSize(MOMENTS);
            Path target = cluster.member(0).directory().resolveSibling("restored");
            moments.forEach((millis, revision) ->
                    assertRestores("--at=" + Instant.ofEpochMilli(millis), revision, target));
            random.longs(3, 2, moments.lastEntry().getValue())
                    .forEach(revision ->
                            assertRestores("--at-revision=" + revision, revision, target));
        }
    }

    /// Each moment is a random time since the one before, so some are those without a leader.
    private void recordMoments(Cluster cluster, MixedLoad load) {
        load.awaitAnswers(50);
        long previous = locate(cluster, 0).getNewest().getStamp().getTimeMillis();
        for (int round = 0; round < MOMENTS; round++) {
            if (KILLS.contains(round)) {
                cluster.startAll();
                cluster.awaitLeader().kill();
            }
            load.awaitAnswers(30 + random.nextInt(60));
            long millis =
                    random.nextLong(
                            previous + 1, Math.max(previous + 2, System.currentTimeMillis()));
            long revision = locate(cluster, millis).getFound().getRevision();
            moments.put(millis, revision);
            previous = millis;
            history.catchUp(cluster.awaitLeader(), revision);
            if (round % 3 == 2) {
                var compaction =
                        CompactionRequest.newBuilder()
                                .setRevision(Math.max(2, revision - 20))
                                .build();
                cluster.awaitLeader().client().call(KVGrpc.getCompactMethod(), compaction);
            }
        }
    }

    /// Waits for a later revision, because until then a write of that time may still come.
    private static LocateResponse locate(Cluster cluster, long millis) {
        var request = LocateRequest.newBuilder().setTimeMillis(millis).build();
        return Eventually.poll(
                () -> "a revision after " + millis,
                () ->
                        cluster.awaitLeader().client().call(HistoryGrpc.getLocateMethod(), request)
                                                instanceof
                                                CallOutcome.Answered<LocateResponse>(
                                                        LocateResponse found)
                                        && found.getNewest().getStamp().getTimeMillis() > millis
                                ? Optional.of(found)
                                : Optional.empty());
    }

    private void assertRestores(String moment, long revision, Path target) {
        CommandRun.restore(folder.archiveFlag(), folder.keysFlag(), moment, "--data-dir=" + target)
                .outputWith(0);
        try (var state =
                        new Applier(
                                target.resolve("state"), RocksBackend::open, ApplyObserver.NONE);
                ReadView view = state.open()) {
            assertThat(view.revision()).as("%s with seed %d", moment, seed).isEqualTo(revision);
            assertThat(view.range(Range.of(KeyInterval.EVERYTHING)).kvs())
                    .as("%s with seed %d", moment, seed)
                    .isEqualTo(history.keysAt(revision));
        }
        DurableFiles.deleteTree(target);
    }
}
