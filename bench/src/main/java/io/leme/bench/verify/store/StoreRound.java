package io.leme.bench.verify.store;

import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.GuaranteeViolation;
import io.leme.bench.verify.RoundReport;
import io.leme.bench.verify.fault.FaultSchedule;
import io.leme.bench.verify.fault.SystemUnderFaults;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.ClusterSettings;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.SavedSnapshot;
import io.leme.testbed.fault.StoreFaults;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// A round on a store. If snapshots are among the faults, its last quarter runs on a cluster that
/// is restored from one.
///
/// @param sizes of clusters, which the seeds take in turn
/// @param rate the most requests for keys in a second
/// @param bound within which a connected quorum has to serve
/// @param everyKind whether the round goes on until each kind of fault has happened
public record StoreRound(
        ServerProgram store,
        List<Integer> sizes,
        Set<FaultKind> kinds,
        int rate,
        Duration bound,
        boolean everyKind)
        implements FaultCampaign.Round {
    private static final List<Integer> ELECTION_MILLIS = List.of(500, 1000);

    /// With the smaller ones, a member that was away needs a copy of the state.
    private static final List<Integer> SNAPSHOT_COUNTS = List.of(50, 200, 10_000);

    private static final int RESTORED_SHARE_DIVISOR = 4;

    /// @param snapshot the last one that was saved
    private record ClusterRun(
            RoundReport report, History history, Optional<SavedSnapshot> snapshot) {}

    public StoreRound {
        sizes = List.copyOf(sizes);
        kinds = Set.copyOf(kinds);
    }

    @Override
    public List<RoundReport> run(long seed, Duration duration, Path directory)
            throws IOException, InterruptedException {
        var random = new SplittableRandom(seed);
        ClusterSettings settings = settings(seed, random);
        Duration restored =
                kinds.contains(FaultKind.SNAPSHOT)
                        ? duration.dividedBy(RESTORED_SHARE_DIVISOR)
                        : Duration.ZERO;
        ClusterRun first;
        try (var cluster = LocalCluster.start(settings, directory, "m")) {
            first =
                    run(
                            cluster,
                            seed,
                            random.split(),
                            duration.minus(restored),
                            directory,
                            Optional.empty());
        }
        if (!first.report().passed() || first.snapshot().isEmpty()) {
            return List.of(first.report());
        }
        try (var cluster =
                LocalCluster.restore(settings, directory, first.snapshot().get().file())) {
            return List.of(
                    first.report(),
                    run(cluster, seed, random.split(), restored, directory, Optional.of(first))
                            .report());
        }
    }

    private ClusterSettings settings(long seed, RandomGenerator random) {
        return new ClusterSettings(
                store,
                sizes.get(Math.floorMod(seed, sizes.size())),
                Network.FAULTY,
                Duration.ofMillis(ELECTION_MILLIS.get(random.nextInt(ELECTION_MILLIS.size()))),
                SNAPSHOT_COUNTS.get(random.nextInt(SNAPSHOT_COUNTS.size())),
                kinds.contains(FaultKind.FULL_DISK) || kinds.contains(FaultKind.POWER_CUT),
                kinds.contains(FaultKind.CLOCK_JUMP));
    }

    /// @param origin from whose snapshot the cluster was restored
    private ClusterRun run(
            LocalCluster cluster,
            long seed,
            SplittableRandom random,
            Duration duration,
            Path directory,
            Optional<ClusterRun> origin)
            throws IOException, InterruptedException {
        var recording = new Recording(readAll(cluster, bound));
        var faults = new StoreFaults(cluster, directory);
        var schedule =
                new FaultSchedule(
                        faults.types(kinds),
                        new StoreAvailability(cluster, faults, recording),
                        bound,
                        random.split(),
                        recording);
        try (var traffic = Traffic.onStore(cluster::members, recording, rate, random.split())) {
            boolean served = schedule.run(duration, everyKind && origin.isEmpty());
            traffic.stop();
            if (served) {
                new FinalStateCheck(cluster, recording, bound).run().ifPresent(recording::add);
            }
        }
        History history =
                check(
                        recording,
                        base ->
                                origin.flatMap(run ->
                                        HistoryChecks.restoreViolation(
                                                run.history(),
                                                run.snapshot().orElseThrow().leastRevision(),
                                                base)),
                        directory.resolve("history.log"));
        String title = describe(cluster.settings()) + (origin.isPresent() ? ", restored" : "");
        var report = recording.report(seed, title, () -> StoreAnomaly.injectAll(history, random));
        return new ClusterRun(report, history, faults.snapshot());
    }

    /// Records the violations of the history, and writes it to the file if there are any.
    ///
    /// @param baseCheck of the keys with which the history begins
    static History check(
            Recording recording,
            Function<RangeResponse, Optional<GuaranteeViolation>> baseCheck,
            Path file)
            throws IOException {
        History history = recording.history();
        // A cluster that has stopped serving may have left the last revisions unrecorded.
        if (!recording.hasViolations() || recording.isComplete()) {
            HistoryChecks.violations(history).forEach(recording::add);
        }
        baseCheck.apply(history.base()).ifPresent(recording::add);
        if (recording.hasViolations()) {
            history.write(file, recording.latencies().startNanos());
        }
        return history;
    }

    static RangeResponse readAll(LocalCluster cluster, Duration bound) throws IOException {
        CallOutcome<RangeResponse> outcome =
                cluster.members()
                        .getFirst()
                        .call(KVGrpc.getRangeMethod(), KeyLayout.everything().build(), bound);
        return outcome.value()
                .orElseThrow(() -> new IOException("the first read has failed: " + outcome));
    }

    private static String describe(ClusterSettings settings) {
        return settings.size() == 1 ? "1 member" : settings.size() + " members";
    }

    /// Reports to the fault schedule whether the store is serving.
    record StoreAvailability(LocalCluster cluster, StoreFaults faults, Recording recording)
            implements SystemUnderFaults {
        @Override
        public boolean isDue() {
            return faults.allowService();
        }

        /// Ends the alarm of a disk that is no longer full, because it stays until an operator
        /// does.
        @Override
        public boolean servedSince(long nanos) {
            if (recording.takeSpaceExceeded()) {
                cluster.members().stream()
                        .filter(member -> !member.isClaimed())
                        .forEach(member -> member.disarmSpaceAlarms());
            }
            return recording.servedSince(nanos);
        }

        @Override
        public Optional<String> stuckServer() {
            ServerProgram store = cluster.settings().store();
            return cluster.unaffected().stream()
                    .filter(_ -> store.containsFaults())
                    .filter(member -> !member.read(false).isAnswered())
                    .map(LocalMember::name)
                    .findFirst();
        }

        @Override
        public Optional<String> unexpectedExit() throws IOException {
            return cluster.supervise();
        }
    }
}
