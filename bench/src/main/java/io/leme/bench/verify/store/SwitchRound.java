package io.leme.bench.verify.store;

import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.RoundReport;
import io.leme.testbed.cluster.ClusterSettings;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Rounds in which two clusters take over from each other. The clients' history spans all switches
/// of a round, and has to be that of a single store.
public final class SwitchRound implements FaultCampaign.Round {
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);
    private static final int SNAPSHOT_COUNT = 1000;

    private final Settings settings;
    private final int switches;
    private final Consumer<String> progress;
    private final SwitchCounts total = new SwitchCounts();

    /// @param first the source with which each round begins
    /// @param sizes of clusters, whose pairs the seeds take in turn
    /// @param rate the most requests for keys in a second
    /// @param bound within which each step has to end
    public record Settings(
            ServerProgram first,
            ServerProgram leme,
            List<String> promoteCommand,
            List<Integer> sizes,
            Set<FaultKind> kinds,
            int rate,
            Duration bound) {}

    /// @param switches of all rounds together
    public SwitchRound(Settings settings, int switches, Consumer<String> progress) {
        this.settings = settings;
        this.switches = switches;
        this.progress = progress;
    }

    @Override
    public boolean isFinished() {
        return total.switches >= switches;
    }

    @Override
    public Optional<String> totals() {
        return Optional.of(total.toString());
    }

    @Override
    public List<RoundReport> run(long seed, Duration duration, Path directory)
            throws IOException, InterruptedException {
        var random = new SplittableRandom(seed);
        var counts = new SwitchCounts();
        ClusterSettings source = cluster(settings.first, seed);
        ClusterSettings follower = cluster(settings.leme, seed / settings.sizes.size());
        Recording recording;
        try (var pair = ClusterPair.start(source, follower, directory)) {
            recording = new Recording(StoreRound.readAll(pair.source().cluster(), settings.bound));
            long end = System.nanoTime() + duration.toNanos();
            try (var traffic =
                    Traffic.onStore(pair::serving, recording, settings.rate, random.split())) {
                traffic.writeDirectly(() -> pair.source().members());
                do {
                    if (counts.switches > 0) {
                        pair.reverse();
                    }
                    new SwitchScript(settings, pair, recording, counts, directory, random.split())
                            .run();
                } while (!recording.hasViolations()
                        && total.switches + counts.switches < switches
                        && System.nanoTime() - end < 0);
                traffic.stop();
                if (!recording.hasViolations()) {
                    new FinalStateCheck(pair.follower().cluster(), recording, settings.bound)
                            .run()
                            .ifPresent(recording::add);
                }
            }
        }
        total.add(counts);
        progress.accept("seed " + seed + ": " + counts);
        History history =
                StoreRound.check(
                        recording, _ -> Optional.empty(), directory.resolve("history.log"));
        String title =
                "%s of %d and leme of %d"
                        .formatted(settings.first.name(), source.size(), follower.size());
        return List.of(
                recording.report(seed, title, () -> StoreAnomaly.injectAll(history, random)));
    }

    private ClusterSettings cluster(ServerProgram store, long turn) {
        return new ClusterSettings(
                store,
                settings.sizes.get(Math.floorMod(turn, settings.sizes.size())),
                Network.FAULTY,
                ELECTION_TIMEOUT,
                SNAPSHOT_COUNT,
                settings.kinds.contains(FaultKind.FULL_DISK)
                        || settings.kinds.contains(FaultKind.POWER_CUT),
                settings.kinds.contains(FaultKind.CLOCK_JUMP));
    }
}
