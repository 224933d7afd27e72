package io.leme.bench.compare;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Runs every scenario against every server program that supports it.
///
/// All clusters of a scenario run at the same time, with load on one at a time. Each has one long
/// warm-up, then short measurements alternate, so that a JVM is measured after minutes, not
/// seconds. Scenarios whose clusters last for one round start a new one for each.
public record Comparison(
        List<ServerProgram> programs, ComparisonPlan plan, ResultCollector results) {
    /// Default puts per second while the leader changes: far below the limit of any store.
    private static final double LEADER_CHANGE_RATE = 500;

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);
    private static final Phases DRIVER_WARM_UP = Phases.of(Duration.ofSeconds(15));

    /// Runs all scenarios. A server that fails to start or fails later is missing in the results,
    /// and listed as a problem.
    ///
    /// @param afterEach runs after each scenario
    public void run(List<Scenario> scenarios, Runnable afterEach) throws InterruptedException {
        for (List<Scenario> group : groups(scenarios)) {
            Scenario first = group.getFirst();
            var supported =
                    programs.stream().filter(each -> first.kind().runsOn(each.kind())).toList();
            try (var closer = new Closer()) {
                boolean together =
                        first.kind().clusterLifetime != ScenarioKind.ClusterLifetime.ONE_ROUND;
                var running =
                        together ? startAll(supported, first, closer) : List.<ClusterUnderTest>of();
                for (Scenario scenario : group) {
                    if (together) {
                        runTogether(scenario, running);
                    } else {
                        runOneByOne(scenario, supported);
                    }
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

    private List<ClusterUnderTest> startAll(
            List<ServerProgram> supported, Scenario first, Closer closer)
            throws InterruptedException {
        List<ClusterUnderTest> running = new ArrayList<>();
        for (ServerProgram program : supported) {
            attempt(
                    first,
                    program,
                    "start",
                    () -> {
                        ClusterUnderTest tested = closer.add(start(program, first));
                        if (first.kind().isProduction()) {
                            ProductionWorkloads.warmUp(tested, plan.warmUpOf(program));
                        }
                        running.add(tested);
                    });
        }
        return running;
    }

    private ClusterUnderTest start(ServerProgram program, Scenario scenario)
            throws IOException, InterruptedException {
        ScenarioKind kind = scenario.kind();
        // The ceiling has no TLS.
        Network network =
                program.kind() == ServerProgram.Kind.CEILING ? Network.PLAIN : plan.network();
        if (kind.isProduction() || kind == ScenarioKind.REST_PUT) {
            network = kind.isProduction() ? Network.PROXIED : Network.TLS;
        }
        boolean large = kind == ScenarioKind.LARGE || kind.isProduction();
        ServerProgram started = large ? program.with(ClusterUnderTest.LARGE_QUOTA) : program;
        return ClusterUnderTest.start(started, scenario.members(), network, plan.directory());
    }

    private void runOneByOne(Scenario scenario, List<ServerProgram> supported)
            throws InterruptedException {
        double rate = plan.openRate() > 0 ? plan.openRate() : LEADER_CHANGE_RATE;
        Pace pace =
                scenario.kind().changesLeader()
                        ? new Pace.OpenLoop(rate, scenario.load())
                        : scenario.pace();
        if (scenario.kind() == ScenarioKind.COLD) {
            // The driver would otherwise compile during the first measurement, on the processors of
            // the servers.
            var ceiling = ServerProgram.ceiling(List.of());
            attempt(
                    scenario,
                    ceiling,
                    "warm-up of the driver",
                    () -> runAlone(scenario, ceiling, pace, DRIVER_WARM_UP));
        }
        for (int round = 1; round <= plan.rounds(); round++) {
            for (ServerProgram program : supported) {
                // New processes need the long warm-up, except where their start is measured.
                Phases phases =
                        switch (scenario.kind()) {
                            case COLD -> Workloads.FIRST_MINUTE;
                            case START -> plan.phases();
                            default -> new Phases(plan.warmUpOf(program), plan.measure());
                        };
                measure(scenario, program, round, () -> runAlone(scenario, program, pace, phases));
            }
        }
    }

    private Trial runAlone(Scenario scenario, ServerProgram program, Pace pace, Phases phases)
            throws IOException, InterruptedException {
        try (ClusterUnderTest alone = start(program, scenario)) {
            return Workloads.prepare(scenario, alone, alone.closer(), results::report)
                    .on(alone, pace, phases, List.of());
        }
    }

    private void runTogether(Scenario scenario, List<ClusterUnderTest> running)
            throws InterruptedException {
        Map<ClusterUnderTest, Workload> prepared = new LinkedHashMap<>();
        List<Double> storeRates = new ArrayList<>();
        try (var closer = new Closer()) {
            for (ClusterUnderTest tested : running) {
                boolean isWarm = scenario.kind().isProduction();
                attempt(
                        scenario,
                        tested.program(),
                        isWarm ? "keys" : "warm-up",
                        () -> {
                            Workload workload =
                                    Workloads.prepare(scenario, tested, closer, results::report);
                            double rate =
                                    isWarm ? 0 : warmUp(tested, workload, scenario.warmUpPace());
                            if (tested.program().kind() != ServerProgram.Kind.CEILING) {
                                storeRates.add(rate);
                            }
                            prepared.put(tested, workload);
                        });
            }
            if (scenario.kind() == ScenarioKind.PUT_OPEN) {
                runOpenLoop(scenario, prepared, storeRates.stream().reduce(Math::min).orElse(0.0));
            } else {
                alternate(scenario, prepared, scenario.pace());
            }
        }
    }

    /// @return the rate in the last third of the warm-up, or 0 without one
    private double warmUp(ClusterUnderTest tested, Workload workload, Pace pace)
            throws IOException, InterruptedException {
        Duration third = plan.warmUpOf(tested.program()).dividedBy(3);
        return third.isZero()
                ? 0
                : workload.on(tested, pace, new Phases(third.multipliedBy(2), third), List.of())
                        .rate();
    }

    private void runOpenLoop(
            Scenario scenario, Map<ClusterUnderTest, Workload> prepared, double slowest)
            throws InterruptedException {
        double rate = plan.openRate() > 0 ? plan.openRate() : slowest * scenario.size() / 100;
        if (rate <= 0) {
            results.addProblem(scenario.title() + ": the warm-up measured no rate");
            return;
        }
        results.report("%s: %.0f requests a second".formatted(scenario.title(), rate));
        Pace pace = new Pace.OpenLoop(rate, scenario.load());
        // The first warm-up was a closed loop, so the code of the open loop is not compiled yet.
        for (var each : prepared.entrySet()) {
            attempt(
                    scenario,
                    each.getKey().program(),
                    "warm-up of the open loop",
                    () -> warmUp(each.getKey(), each.getValue(), pace));
        }
        alternate(scenario, prepared, pace);
    }

    private void alternate(Scenario scenario, Map<ClusterUnderTest, Workload> prepared, Pace pace)
            throws InterruptedException {
        for (int round = 1; round <= plan.rounds(); round++) {
            for (var each : prepared.entrySet()) {
                ClusterUnderTest tested = each.getKey();
                var others =
                        new ArrayList<>(
                                prepared.keySet().stream().map(ClusterUnderTest::cluster).toList());
                others.remove(tested.cluster());
                measure(
                        scenario,
                        tested.program(),
                        round,
                        () -> {
                            ClusterUnderTest.awaitIdle(others, IDLE_TIMEOUT);
                            return each.getValue().on(tested, pace, plan.phases(), others);
                        });
            }
        }
    }

    private interface Round {
        Trial run() throws IOException, InterruptedException;
    }

    private void measure(Scenario scenario, ServerProgram program, int number, Round round)
            throws InterruptedException {
        String step = "round %d of %d".formatted(number, plan.rounds());
        attempt(
                scenario,
                program,
                step,
                () -> results.add(round.run().sample(scenario.title(), number, scenario.point())));
    }

    private void attempt(
            Scenario scenario, ServerProgram program, String what, ResultCollector.Step step)
            throws InterruptedException {
        results.attempt("%s: %s, %s".formatted(scenario.title(), program.name(), what), step);
    }
}
