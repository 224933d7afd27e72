package io.leme.bench.compare;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.ServerProgram.Kind;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.ResultCollector.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs every scenario against every server program that supports it.
///
/// All clusters of a scenario run at the same time, with load on one at a time. Each has one long
/// warm-up, then short measurements alternate, so that a JVM is measured after minutes, not
/// seconds. Scenarios whose clusters last for one round start a new one for each.
record Comparison(CommandLine line, List<ServerProgram> programs, ResultCollector results)
        implements BenchCommand {
    /// Default puts per second while the leader changes: far below the limit of any store.
    private static final double LEADER_CHANGE_RATE = 500;

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);
    private static final Phases DRIVER_WARM_UP = Phases.of(Duration.ofSeconds(15));

    Comparison {
        var _ = new Phases(line.seconds("--ramp"), line.seconds("--duration"));
        if (line.number("--rounds") < 1
                || line.decimal("--rate") < 0
                || line.seconds("--warm-up").isNegative()) {
            throw new IllegalArgumentException(
                    "at least one round is required, and no negative times");
        }
        var _ = warmUps(line);
    }

    private static Map<String, Double> warmUps(CommandLine line) {
        return CompareCommand.byName(
                line, "--warm-up-of", line.list("--warm-up-of"), Double::valueOf);
    }

    private Duration warmUpOf(ServerProgram program) {
        double seconds = warmUps(line).getOrDefault(program.name(), seconds("--warm-up"));
        return Duration.ofNanos((long) (seconds * 1e9));
    }

    private Phases after(Duration warmUp) {
        return new Phases(warmUp, line.seconds("--duration"));
    }

    /// Runs all scenarios. A server that fails to start or fails later is missing in the results,
    /// and listed as a problem.
    ///
    /// @param afterEach runs after each scenario
    void run(List<Scenario> scenarios, Runnable afterEach) throws InterruptedException {
        for (List<Scenario> group : groups(scenarios)) {
            Scenario first = group.getFirst();
            var supported =
                    programs.stream()
                            .filter(each -> group.stream().anyMatch(one -> one.runsOn(each.kind())))
                            .toList();
            if (first.kind().clusterLifetime == ScenarioKind.ClusterLifetime.ONE_ROUND) {
                runOneByOne(first, supported);
                afterEach.run();
                continue;
            }
            try (var closer = new Closer()) {
                List<ClusterUnderTest> running = new ArrayList<>();
                for (ServerProgram program : supported) {
                    attempt(
                            first,
                            program,
                            "start",
                            () -> running.add(start(program, first, closer)));
                }
                for (Scenario scenario : group) {
                    runTogether(
                            scenario,
                            running.stream()
                                    .filter(each -> scenario.runsOn(each.program().kind()))
                                    .toList());
                    afterEach.run();
                }
            }
        }
    }

    /// Groups adjacent scenarios that run on the same clusters.
    static List<List<Scenario>> groups(List<Scenario> scenarios) {
        List<List<Scenario>> groups = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            if (groups.isEmpty() || !groups.getLast().getLast().sharesClustersWith(scenario)) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(scenario);
        }
        return groups;
    }

    /// Also warms up the clusters that several scenarios share. One whose warm-up fails is stopped
    /// at once, because it would take processor time from the others.
    private ClusterUnderTest start(ServerProgram program, Scenario scenario, Closer closer)
            throws IOException, InterruptedException {
        ScenarioKind kind = scenario.kind();
        // A gateway always has TLS, and the ceiling never.
        boolean secure =
                line.isOn("--tls")
                        || programs.stream().anyMatch(each -> each.kind() == Kind.GATEWAY);
        boolean tls = kind == ScenarioKind.REST_PUT || (secure && program.kind() != Kind.CEILING);
        Network network = kind.isProduction() ? Network.PROXIED : tls ? Network.TLS : Network.PLAIN;
        boolean large =
                kind == ScenarioKind.LARGE || kind.isProduction() || program.kind() == Kind.GATEWAY;
        ServerProgram started = large ? program.with(ClusterUnderTest.LARGE_QUOTA) : program;
        return Startup.run(untilWarm -> {
            var tested =
                    untilWarm.add(
                            ClusterUnderTest.start(
                                    started, scenario.members(), network, tempDirectory()));
            if (kind.isProduction()) {
                ProductionWorkloads.warmUp(tested, warmUpOf(program));
            }
            return closer.add(tested);
        });
    }

    private void runOneByOne(Scenario scenario, List<ServerProgram> supported)
            throws InterruptedException {
        double rate = line.decimal("--rate") > 0 ? line.decimal("--rate") : LEADER_CHANGE_RATE;
        Pace pace =
                scenario.kind().changesLeader()
                        ? new Pace.OpenLoop(rate, scenario.load())
                        : scenario.pace();
        if (scenario.kind() == ScenarioKind.COLD) {
            // The driver would otherwise compile during the first measurement, on the processors of
            // the servers.
            var ceiling = ServerProgram.ceiling(List.of());
            Step warmUp = () -> runAlone(scenario, ceiling, pace, DRIVER_WARM_UP);
            attempt(scenario, ceiling, "warm-up of the driver", warmUp);
        }
        for (int round = 1; round <= line.number("--rounds"); round++) {
            for (ServerProgram program : supported) {
                // New processes need the long warm-up, except where their start is measured.
                Phases phases =
                        switch (scenario.kind()) {
                            case COLD -> Workloads.FIRST_MINUTE;
                            case START -> after(line.seconds("--ramp"));
                            default -> after(warmUpOf(program));
                        };
                measure(scenario, program, round, () -> runAlone(scenario, program, pace, phases));
            }
        }
    }

    private Trial runAlone(Scenario scenario, ServerProgram program, Pace pace, Phases phases)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            ClusterUnderTest alone = start(program, scenario, closer);
            return Workloads.prepare(scenario, alone, closer, results::report)
                    .on(alone, pace, phases, List.of());
        }
    }

    /// A cluster that is ready for the rounds of a scenario.
    ///
    /// @param warmRate that of its warm-up, or 0
    private record Prepared(ClusterUnderTest tested, Workload workload, double warmRate) {}

    private void runTogether(Scenario scenario, List<ClusterUnderTest> running)
            throws InterruptedException {
        List<Prepared> all = new ArrayList<>();
        try (var closer = new Closer()) {
            for (ClusterUnderTest tested : running) {
                Step prepare = () -> all.add(prepare(scenario, tested, closer));
                attempt(scenario, tested.program(), "keys and warm-up", prepare);
            }
            if (scenario.kind() == ScenarioKind.PUT_OPEN) {
                runOpenLoop(scenario, all);
            } else {
                alternate(scenario, all, scenario.pace());
            }
        }
    }

    private Prepared prepare(Scenario scenario, ClusterUnderTest tested, Closer closer)
            throws IOException, InterruptedException {
        Workload workload = Workloads.prepare(scenario, tested, closer, results::report);
        boolean warm = scenario.kind().isProduction();
        double rate = warm ? 0 : warmUp(tested, workload, scenario.warmUpPace());
        return new Prepared(tested, workload, rate);
    }

    /// @return the rate in the last third of the warm-up, or 0 without one
    private double warmUp(ClusterUnderTest tested, Workload workload, Pace pace)
            throws IOException, InterruptedException {
        Duration third = warmUpOf(tested.program()).dividedBy(3);
        return third.isZero()
                ? 0
                : workload.on(tested, pace, new Phases(third.multipliedBy(2), third), List.of())
                        .rate();
    }

    private void runOpenLoop(Scenario scenario, List<Prepared> all) throws InterruptedException {
        var stores = all.stream().filter(each -> each.tested.program().kind() != Kind.CEILING);
        double slowest = stores.mapToDouble(Prepared::warmRate).min().orElse(0);
        double rate =
                line.decimal("--rate") > 0
                        ? line.decimal("--rate")
                        : slowest * scenario.size() / 100;
        if (rate <= 0) {
            results.addProblem(scenario.title() + ": the warm-up measured no rate");
            return;
        }
        results.report("%s: %.0f requests a second".formatted(scenario.title(), rate));
        Pace pace = new Pace.OpenLoop(rate, scenario.load());
        // The first warm-up was a closed loop, so the code of the open loop is not compiled yet.
        for (Prepared each : all) {
            Step warmUp = () -> warmUp(each.tested, each.workload, pace);
            attempt(scenario, each.tested.program(), "warm-up of the open loop", warmUp);
        }
        alternate(scenario, all, pace);
    }

    private void alternate(Scenario scenario, List<Prepared> all, Pace pace)
            throws InterruptedException {
        for (int round = 1; round <= line.number("--rounds"); round++) {
            for (Prepared each : all) {
                var others =
                        new ArrayList<>(all.stream().map(one -> one.tested.servers()).toList());
                others.remove(each.tested.servers());
                ClusterUnderTest.awaitIdle(others, IDLE_TIMEOUT);
                Round run =
                        () ->
                                each.workload.on(
                                        each.tested, pace, after(line.seconds("--ramp")), others);
                measure(scenario, each.tested.program(), round, run);
            }
        }
    }

    private interface Round {
        Trial run() throws IOException, InterruptedException;
    }

    private void measure(Scenario scenario, ServerProgram program, int number, Round round)
            throws InterruptedException {
        Step add =
                () -> results.add(round.run().sample(scenario.title(), number, scenario.point()));
        attempt(
                scenario,
                program,
                "round %d of %d".formatted(number, line.number("--rounds")),
                add);
    }

    private void attempt(Scenario scenario, ServerProgram program, String what, Step step)
            throws InterruptedException {
        results.attempt("%s: %s, %s".formatted(scenario.title(), program.name(), what), step);
    }
}
