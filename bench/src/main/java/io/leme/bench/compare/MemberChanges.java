package io.leme.bench.compare;

import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.MeasurementWindow;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.SuccessTimes;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.Spread;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;

/// Writes in an open loop while members are killed or restarted, or the leader is moved. In a
/// closed loop, requests that a lost leader never answers would keep new ones from being sent to
/// the next.
///
/// The trial's measured time is the pause before the first change and after each. It counts no
/// operations, because the CPU time of the processes that have ended is unknown.
record MemberChanges(Trial trial, Load writes, SuccessTimes times, Consumer<String> progress) {
    private static final Pace WARM_UP_PACE = new Pace.ClosedLoop(64);
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration MAX_TRANSFER_TIME = Duration.ofMinutes(1);

    MemberChanges(Trial trial, Load writes, Consumer<String> progress) {
        this(trial, writes, new SuccessTimes(), progress);
    }

    /// Kills the leader a number of times, and restarts it with its data when writes succeed
    /// without it.
    void killLeaders(int kills) throws IOException, InterruptedException {
        double[] gapMillis = new double[kills];
        try (var load = startAfterWarmUp()) {
            Thread.sleep(trial.phases.measure());
            for (int kill = 0; kill < kills; kill++) {
                LocalMember leader = trial.cluster().awaitLeader();
                long before = System.nanoTime();
                leader.kill();
                progress.accept("  killed leader %d of %d".formatted(kill + 1, kills));
                long killed = System.nanoTime();
                if (!Polling.until(
                        FAILOVER_TIMEOUT, Polling.FAST, () -> times.hasSuccessDueAfter(killed))) {
                    String cause = load.stop().firstFailure().orElse("none failed");
                    throw new IllegalStateException("no request succeeded for a minute; " + cause);
                }
                restart(leader);
                gapMillis[kill] = times.longestGapMillis(before, System.nanoTime());
            }
            Spread gaps = Spread.of(DoubleStream.of(gapMillis));
            trial.reportOnly(stop(load))
                    .put(Figure.GAP, gaps.median())
                    .put(Figure.LONGEST_GAP, gaps.greatest());
        }
    }

    /// Calls MoveLeader a number of times, for at most a minute, one call after another. The target
    /// is each of the other members in turn. The latencies are those of all calls, including failed
    /// ones.
    void moveLeader(int moves) throws InterruptedException {
        List<LocalMember> members = trial.cluster().members();
        try (var load = startAfterWarmUp()) {
            Thread.sleep(trial.phases.measure());
            var calls = new MeasurementWindow();
            calls.open(Phases.ENDLESS);
            long start = System.nanoTime();
            for (int i = 0;
                    i < moves && System.nanoTime() - start < MAX_TRANSFER_TIME.toNanos();
                    i++) {
                LocalMember leader = trial.cluster().awaitLeader();
                int next = members.indexOf(leader) + 1 + i % (members.size() - 1);
                long called = System.nanoTime();
                if (leader.moveLeaderTo(members.get(next % members.size()))
                        instanceof CallOutcome.Failed<?>(var code, String error)) {
                    calls.failed(code.toStatus().withDescription(error).asRuntimeException());
                }
                calls.succeeded(called, System.nanoTime());
            }
            calls.end();
            Thread.sleep(trial.phases.measure());
            trial.put(Figure.LONGEST_GAP, times.longestGapMillis(start, System.nanoTime()));
            stop(load)
                    .firstFailure()
                    .ifPresent(why -> progress.accept("  first put that failed: " + why));
            Measurement all = calls.result();
            long moved = all.operations() - all.failures();
            trial.reportOnly(all.with(moved, all.latencyNanos()))
                    .put(Figure.CALLS, (double) all.operations())
                    .put(Figure.SUCCEEDED, (double) moved)
                    .put(Figure.P50, all.latencyMillis(50))
                    .put(Figure.P99, all.latencyMillis(99));
        }
    }

    /// Stops each member with SIGTERM, and starts it again.
    void restartInTurn() throws IOException, InterruptedException {
        try (var load = start()) {
            Thread.sleep(trial.phases.warmUp());
            trial.meter.start();
            long start = System.nanoTime();
            for (LocalMember member : trial.cluster().members()) {
                member.process().close();
                progress.accept("  stopped %s of %d".formatted(member, trial.cluster().size()));
                restart(member);
            }
            trial.put(Figure.LONGEST_GAP, times.longestGapMillis(start, System.nanoTime()));
            trial.reportRate(stop(load));
        }
    }

    private LoadDriver start() {
        return LoadDriver.start(
                times.recording(trial.connections.skippingDisconnected(writes)), trial.pace);
    }

    private LoadDriver startAfterWarmUp() throws InterruptedException {
        if (trial.phases.warmUp().isPositive()) {
            var _ = new LoadDriver(writes, WARM_UP_PACE, Phases.of(trial.phases.warmUp())).run();
        }
        trial.meter.start();
        return start();
    }

    private void restart(LocalMember member) throws IOException, InterruptedException {
        member.start();
        member.awaitReady();
        trial.connections.reconnect();
        Thread.sleep(trial.phases.measure());
    }

    private Measurement stop(LoadDriver load) throws InterruptedException {
        trial.meter.stop();
        Measurement all = load.stop();
        trial.put(Figure.FAILED_PUTS, (double) all.failures());
        return all;
    }
}
