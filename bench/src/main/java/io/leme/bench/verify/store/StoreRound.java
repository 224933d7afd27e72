package io.leme.bench.verify.store;

import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.FaultSchedule;
import io.leme.bench.verify.FaultSchedule.SystemUnderFaults;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.RoundPlan;
import io.leme.bench.verify.RoundReport;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.Recording;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalClusterSettings;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.StoreFaults;
import io.leme.testbed.fault.StoreFaults.SavedSnapshot;
import io.leme.wire.rpc.AlarmType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A round on a store. If snapshots are among the faults, its last quarter runs on a cluster that
/// is restored from one.
///
/// @param sizes of clusters, which the seeds take in turn
/// @param everyKind whether the round goes on until each kind of fault has happened
public record StoreRound(
        ServerProgram store, List<Integer> sizes, Set<FaultKind> kinds, boolean everyKind)
        implements FaultCampaign.Round {
    private static final List<Integer> ELECTION_MILLIS = List.of(500, 1000);

    /// With the smaller ones, a member that was away needs a copy of the state.
    private static final List<Integer> SNAPSHOT_COUNTS = List.of(50, 200, 10_000);

    private static final int RESTORED_SHARE_DIVISOR = 4;

    @Override
    public List<RoundReport> run(RoundPlan plan, Consumer<String> progress)
            throws IOException, InterruptedException {
        var election = Duration.ofMillis(RoundContext.any(ELECTION_MILLIS, plan.random()));
        int snapshotCount = RoundContext.any(SNAPSHOT_COUNTS, plan.random());
        LocalClusterSettings settings = settings(plan.seed(), election, snapshotCount);
        String title = settings.size() == 1 ? "1 member" : settings.size() + " members";
        Duration share = plan.duration().dividedBy(RESTORED_SHARE_DIVISOR);
        Duration restored = kinds.contains(FaultKind.SNAPSHOT) ? share : Duration.ZERO;
        RecordedHistory history;
        RoundReport first;
        SavedSnapshot snapshot;
        try (var cluster = LocalCluster.start(settings, plan.directory(), "m");
                var round = new RoundContext(plan, cluster::members)) {
            var system = new StoreSystem(cluster, Recording.ofStore(round, cluster::members));
            history = system.run(kinds, plan.duration().minus(restored), everyKind);
            first = round.report(title);
            if (!first.passed() || system.faults.snapshot().isEmpty()) {
                return List.of(first);
            }
            snapshot = system.faults.snapshot().get();
        }
        try (var cluster = LocalCluster.restore(settings, plan.directory(), snapshot.file());
                var round = new RoundContext(plan, cluster::members)) {
            var recording = Recording.ofStore(round, cluster::members);
            HistoryChecks.restoreViolation(history, snapshot.leastRevision(), recording.base())
                    .ifPresent(round::add);
            var _ = new StoreSystem(cluster, recording).run(kinds, restored, false);
            return List.of(first, round.report(title + ", restored"));
        }
    }

    /// Those of a cluster with the disks and clocks that the faults need.
    ///
    /// @param turn selects the size
    LocalClusterSettings settings(long turn, Duration electionTimeout, int snapshotCount) {
        return new LocalClusterSettings(
                store,
                sizes.get(Math.floorMod(turn, sizes.size())),
                Network.FAULTY,
                electionTimeout,
                snapshotCount,
                kinds.contains(FaultKind.FULL_DISK) || kinds.contains(FaultKind.POWER_CUT),
                kinds.contains(FaultKind.CLOCK_JUMP));
    }

    /// One cluster with its clients, which reports to the fault schedule whether it is serving.
    private static final class StoreSystem implements SystemUnderFaults {
        private final LocalCluster cluster;
        private final Recording recording;
        private final StoreFaults faults;
        private final KeyTraffic traffic;
        private long lastLook = System.nanoTime();

        StoreSystem(LocalCluster cluster, Recording recording) {
            this.cluster = cluster;
            this.recording = recording;
            this.faults = new StoreFaults(cluster, recording.round().plan().directory());
            this.traffic = KeyTraffic.onStore(recording);
        }

        RecordedHistory run(Set<FaultKind> kinds, Duration duration, boolean everyKind)
                throws IOException, InterruptedException {
            new FaultSchedule(faults.types(kinds), this, recording.round())
                    .run(duration, everyKind);
            traffic.stop();
            return HistoryChecks.check(recording);
        }

        @Override
        public boolean isDue() {
            return faults.allowService();
        }

        /// Ends the alarm of a disk that is no longer full, because it stays until an operator
        /// does.
        @Override
        public boolean servedSince(long nanos) {
            long since = lastLook;
            lastLook = System.nanoTime();
            Stream<KvCall> recent = recording.since(since, KvCall.class);
            if (recent.anyMatch(call -> call.outcome().failedWith("database space exceeded"))) {
                cluster.unclaimed().forEach(member -> member.disarm(AlarmType.NOSPACE));
            }
            return traffic.servedSince(nanos);
        }

        @Override
        public Optional<String> stuckServer() {
            return cluster.unaffected().stream()
                    .filter(_ -> cluster.settings().store().containsFaults())
                    .filter(member -> !member.read(false).isAnswered())
                    .map(LocalMember::name)
                    .findFirst();
        }
    }
}
