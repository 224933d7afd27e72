package io.leme.bench.compare;

import io.grpc.StatusRuntimeException;
import io.leme.testbed.cluster.ClusterLeader;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.BackgroundLoad;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.Spread;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/// Workload of puts at a fixed rate while the leader is killed or moved.
///
/// The load is an open loop: in a closed loop, requests that a lost leader never answers would keep
/// new ones from being sent to the next leader.
record LeaderChangeWorkload(
        Scenario scenario,
        LocalCluster cluster,
        Connections connections,
        KeyGenerator keys,
        Consumer<String> progress)
        implements Workload {
    private static final int WARM_UP_IN_FLIGHT = 64;
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration MAX_TRANSFER_TIME = Duration.ofMinutes(1);

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws IOException, InterruptedException {
        if (!(pace instanceof Pace.OpenLoop open)) {
            throw new IllegalArgumentException(
                    "changes of the leader need an open loop, not " + pace);
        }
        Load load = Loads.put(connections, keys);
        warmUp(load, phases.warmUp());
        try (ClusterLeader leadership = ClusterLeader.of(cluster.target());
                BackgroundLoad puts = BackgroundLoad.start(connections, load, open)) {
            meter.start();
            RunResult result =
                    scenario.kind() == ScenarioKind.FAILOVER
                            ? killLeaders(leadership, puts, phases.measure())
                            : moveLeader(leadership, puts, phases.measure());
            meter.stop();
            return result;
        }
    }

    private static void warmUp(Load load, Duration length) throws InterruptedException {
        if (length.isPositive()) {
            Phases phases = new Phases(Duration.ZERO, length);
            var _ = new LoadDriver(load, new Pace.ClosedLoop(WARM_UP_IN_FLIGHT), phases).run();
        }
    }

    /// Kills the leader a number of times, and restarts it with its data when puts succeed without
    /// it.
    ///
    /// @param steady how long to put without any change, before the first kill and after each
    private RunResult killLeaders(ClusterLeader leadership, BackgroundLoad puts, Duration steady)
            throws IOException, InterruptedException {
        int kills = scenario.size();
        double[] gapMillis = new double[kills];
        Thread.sleep(steady);
        for (int kill = 0; kill < kills; kill++) {
            int leader = leadership.awaitLeader();
            long before = System.nanoTime();
            cluster.kill(leader);
            progress.accept("  killed leader %d of %d".formatted(kill + 1, kills));
            puts.awaitSuccessAfter(System.nanoTime(), FAILOVER_TIMEOUT);
            cluster.restart(leader);
            leadership.reconnect();
            puts.reconnect();
            Thread.sleep(steady);
            Duration gap = puts.successes().longestGap(before, System.nanoTime());
            gapMillis[kill] = gap.toNanos() / 1e6;
        }
        Measurement all = puts.stop();
        Spread gaps = Spread.of(gapMillis);
        return new RunResult(0, all, Map.of())
                .with(Figure.GAP, gaps.median())
                .with(Figure.LONGEST_GAP, gaps.greatest())
                .with(Figure.FAILED_PUTS, (double) all.failures());
    }

    /// Calls MoveLeader a number of times, for at most a minute, one call after another. The target
    /// is each of the other members in turn. The measurement contains all calls, including failed
    /// ones.
    ///
    /// @param steady how long to put without any change, before and after the calls
    private RunResult moveLeader(ClusterLeader leadership, BackgroundLoad puts, Duration steady)
            throws InterruptedException {
        Thread.sleep(steady);
        long start = System.nanoTime();
        Calls transfers = new Calls();
        while (transfers.count() < scenario.size()
                && System.nanoTime() - start < MAX_TRANSFER_TIME.toNanos()) {
            int leader = leadership.awaitLeader();
            int step = 1 + (int) (transfers.count() % (cluster.size() - 1));
            transfers.add(leadership, leader, leadership.id((leader + step) % cluster.size()));
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        Thread.sleep(steady);
        Duration gap = puts.successes().longestGap(start, System.nanoTime());
        Measurement all = puts.stop();
        all.firstFailure().ifPresent(why -> progress.accept("  first put that failed: " + why));
        Measurement measured = transfers.measurement(seconds);
        return new RunResult(0, measured, Map.of())
                .with(Figure.CALLS, (double) transfers.count())
                .with(Figure.SUCCEEDED, (double) measured.operations())
                .with(Figure.P50, measured.latencyMillis(50))
                .with(Figure.P99, measured.latencyMillis(99))
                .with(Figure.LONGEST_GAP, gap.toNanos() / 1e6)
                .with(Figure.FAILED_PUTS, (double) all.failures());
    }

    private static final class Calls {
        private final Histogram nanos = new Histogram(3);
        private long failures;
        private Optional<String> firstFailure = Optional.empty();

        void add(ClusterLeader leadership, int leader, long target) {
            long start = System.nanoTime();
            try {
                leadership.move(leader, target);
            } catch (StatusRuntimeException failed) {
                failures++;
                firstFailure = firstFailure.or(() -> Optional.of(failed.toString()));
            }
            nanos.recordValue(System.nanoTime() - start);
        }

        long count() {
            return nanos.getTotalCount();
        }

        Measurement measurement(double seconds) {
            return new Measurement(count() - failures, seconds, nanos, failures, firstFailure);
        }
    }
}
