package io.leme.bench.compare;

import io.leme.bench.cluster.LocalCluster;
import io.leme.bench.load.BackgroundLoad;
import io.leme.bench.load.Connections;
import io.leme.bench.load.Load;
import io.leme.bench.load.Measurement;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import io.leme.bench.report.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/// Workload of writes in an open loop while each member is stopped with SIGTERM and started again.
/// The next member follows one length of a measurement after the last one answers.
///
/// @param progress receives a message for each member
record RollingRestart(
        LocalCluster cluster, Connections connections, Load writes, Consumer<String> progress)
        implements Workload {
    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws InterruptedException {
        if (!(pace instanceof Pace.OpenLoop open)) {
            throw new IllegalArgumentException("a rolling restart needs an open loop, not " + pace);
        }
        try (BackgroundLoad load = BackgroundLoad.start(connections, writes, open)) {
            Thread.sleep(phases.warmUp());
            meter.start();
            long start = System.nanoTime();
            for (int member = 0; member < cluster.size(); member++) {
                restart(member);
                load.reconnect();
                Thread.sleep(phases.measure());
            }
            meter.stop();
            Duration gap = load.successes().longestGap(start, System.nanoTime());
            return result(load.stop(), gap);
        }
    }

    private void restart(int member) throws InterruptedException {
        cluster.stop(member);
        progress.accept("  stopped member %d of %d".formatted(member + 1, cluster.size()));
        try {
            cluster.restart(member);
        } catch (IOException e) {
            throw new IllegalStateException("a stopped member cannot be started again", e);
        }
    }

    /// Counts no operations, because the CPU time of the processes that have ended is unknown.
    private static RunResult result(Measurement all, Duration longestGap) {
        return new RunResult(0, all, RunResult.of(all).figures())
                .with(Figure.LONGEST_GAP, longestGap.toNanos() / 1e6)
                .with(Figure.FAILED_PUTS, (double) all.failures());
    }
}
