package io.leme.bench.compare;

import io.leme.bench.compare.Workloads.ColdPutWorkload;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Sample;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/// Runs the rounds of one scenario, interleaved between the server programs.
///
/// All clusters run at the same time, with load on one at a time. Each has one long warm-up, then
/// short measurements alternate. So a JVM is measured after minutes, not seconds, and changes in
/// the speed of the machine affect all programs alike. The CPU usage of the idle clusters is
/// measured too. Scenarios whose clusters last for one round start a new one for each.
final class ScenarioRunner {
    /// Default puts per second while the leader changes: far below the limit of any store.
    private static final double LEADER_CHANGE_RATE = 500;

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);
    private static final Phases DRIVER_WARM_UP = new Phases(Duration.ZERO, Duration.ofSeconds(15));

    private final Scenario scenario;
    private final ComparisonPlan plan;
    private final ResultCollector results;
    private final Map<ServerProgram, Double> warmRates = new HashMap<>();

    ScenarioRunner(Scenario scenario, ComparisonPlan plan, ResultCollector results) {
        this.scenario = scenario;
        this.plan = plan;
        this.results = results;
    }

    void runOneByOne(List<ServerProgram> programs) throws InterruptedException {
        if (scenario.kind() == ScenarioKind.COLD) {
            results.attempt(scenario.title() + ": warm-up of the driver", this::warmUpDriver);
        }
        for (int round = 1; round <= plan.rounds(); round++) {
            int number = round;
            for (ServerProgram program : programs) {
                results.attempt(description(program, number), () -> runAlone(program, number));
            }
        }
    }

    /// Sends the load to the ceiling, because the driver would otherwise compile during the first
    /// measurement, on the processors of the servers.
    private void warmUpDriver() throws IOException, InterruptedException {
        try (ClusterUnderTest ceiling = start(ServerProgram.ceiling(List.of()))) {
            ResourceMeter unread = new ResourceMeter(ceiling.cluster());
            var _ = ceiling.workload().run(paceAlone(), DRIVER_WARM_UP, unread);
        }
    }

    private void runAlone(ServerProgram program, int round)
            throws IOException, InterruptedException {
        try (ClusterUnderTest alone = start(program)) {
            alone.workload().prepare();
            measure(alone, List.of(), paceAlone(), phasesAlone(program), round);
        }
    }

    /// New processes need the long warm-up, except where their start is measured.
    private Phases phasesAlone(ServerProgram program) {
        if (scenario.kind() == ScenarioKind.COLD) {
            return ColdPutWorkload.FIRST_MINUTE;
        }
        boolean isStart = scenario.kind() == ScenarioKind.START;
        return new Phases(isStart ? plan.ramp() : plan.warmUpOf(program), plan.measure());
    }

    private Pace paceAlone() {
        if (!scenario.kind().changesLeader()) {
            return scenario.pace();
        }
        double rate = plan.openRate() > 0 ? plan.openRate() : LEADER_CHANGE_RATE;
        return new Pace.OpenLoop(rate, scenario.inFlight());
    }

    private ClusterUnderTest start(ServerProgram program) throws IOException, InterruptedException {
        // The ceiling has no TLS.
        Network network =
                program.kind() == ServerProgram.Kind.CEILING ? Network.PLAIN : plan.network();
        return ClusterUnderTest.start(
                program, scenario, network, plan.directory(), results::report);
    }

    void runTogether(List<ServerProgram> programs) throws InterruptedException {
        List<ClusterUnderTest> running = new ArrayList<>();
        try {
            for (ServerProgram program : programs) {
                String description = "%s: %s, warm-up".formatted(scenario.title(), program.name());
                results.attempt(description, () -> startAndWarmUp(program, running));
            }
            Optional<Pace> pace = pace();
            if (pace.isPresent()) {
                warmUpOpenLoop(running, pace.get());
                alternate(running, pace.get());
            }
        } finally {
            running.forEach(ClusterUnderTest::close);
        }
    }

    /// Runs a group of scenarios, of which this is the first, on the same clusters.
    ///
    /// @param between runs between two scenarios
    void runShared(List<ServerProgram> programs, List<Scenario> group, Runnable between)
            throws InterruptedException {
        List<ClusterUnderTest> running = new ArrayList<>();
        try {
            for (ServerProgram program : programs) {
                String description = "%s: %s, warm-up".formatted(scenario.title(), program.name());
                results.attempt(
                        description,
                        () -> {
                            running.add(start(program));
                            ProductionWorkload.warmUp(running.getLast(), plan.warmUpOf(program));
                        });
            }
            runOn(running);
            for (Scenario next : group.subList(1, group.size())) {
                between.run();
                new ScenarioRunner(next, plan, results).runOn(running);
            }
        } finally {
            running.forEach(ClusterUnderTest::close);
        }
    }

    private void runOn(List<ClusterUnderTest> running) throws InterruptedException {
        List<ClusterUnderTest> prepared = new ArrayList<>();
        for (ClusterUnderTest tested : running) {
            results.attempt(
                    "%s: %s, keys".formatted(scenario.title(), tested.program().name()),
                    () -> prepared.add(tested.preparedFor(scenario, results::report)));
        }
        alternate(prepared, scenario.pace());
    }

    private void startAndWarmUp(ServerProgram program, List<ClusterUnderTest> running)
            throws IOException, InterruptedException {
        ClusterUnderTest tested = start(program);
        try {
            tested.workload().prepare();
            warmUp(tested, new Pace.ClosedLoop(scenario.warmUpInFlight()))
                    .ifPresent(rate -> warmRates.put(program, rate));
            running.add(tested);
        } finally {
            if (!running.contains(tested)) {
                tested.close();
            }
        }
    }

    private void warmUpOpenLoop(List<ClusterUnderTest> running, Pace pace)
            throws InterruptedException {
        if (pace instanceof Pace.OpenLoop) {
            // The first warm-up was a closed loop, so the code of the open loop is not compiled
            // yet.
            for (ClusterUnderTest tested : running) {
                String description = tested.program().name() + ", warm-up of the open loop";
                results.attempt(description, () -> warmUp(tested, pace));
            }
        }
    }

    private void alternate(List<ClusterUnderTest> running, Pace pace) throws InterruptedException {
        for (int round = 1; round <= plan.rounds(); round++) {
            int number = round;
            for (ClusterUnderTest tested : running) {
                List<LocalCluster> others =
                        running.stream()
                                .map(ClusterUnderTest::cluster)
                                .filter(cluster -> !cluster.equals(tested.cluster()))
                                .toList();
                results.attempt(
                        description(tested.program(), number),
                        () -> {
                            new IdleWait(others, IDLE_TIMEOUT).await();
                            Phases phases = new Phases(plan.ramp(), plan.measure());
                            measure(tested, others, pace, phases, number);
                        });
            }
        }
    }

    private String description(ServerProgram program, int round) {
        return "%s: %s, round %d of %d"
                .formatted(scenario.title(), program.name(), round, plan.rounds());
    }

    /// @return the rate in the last third of the warm-up, if there was a warm-up
    private Optional<Double> warmUp(ClusterUnderTest tested, Pace pace)
            throws IOException, InterruptedException {
        Duration length = plan.warmUpOf(tested.program());
        if (length.isZero()) {
            return Optional.empty();
        }
        Phases phases = new Phases(length.multipliedBy(2).dividedBy(3), length.dividedBy(3));
        ResourceMeter unread = new ResourceMeter(tested.cluster());
        RunResult result = tested.workload().run(pace, phases, unread);
        return Optional.ofNullable(result.figures().get(Figure.RATE));
    }

    /// Empty if an open loop needs the rate of a store and there is none.
    private Optional<Pace> pace() {
        if (scenario.kind() != ScenarioKind.PUT_OPEN) {
            return Optional.of(scenario.pace());
        }
        OptionalDouble slowest =
                warmRates.entrySet().stream()
                        .filter(rate -> rate.getKey().kind() != ServerProgram.Kind.CEILING)
                        .mapToDouble(Map.Entry::getValue)
                        .min();
        double rate =
                plan.openRate() > 0 ? plan.openRate() : slowest.orElse(0) * scenario.size() / 100;
        if (rate <= 0) {
            results.addProblem(scenario.title() + ": the warm-up measured no rate");
            return Optional.empty();
        }
        results.report("%s: %.0f requests a second".formatted(scenario.title(), rate));
        return Optional.of(new Pace.OpenLoop(rate, scenario.inFlight()));
    }

    private void measure(
            ClusterUnderTest tested, List<LocalCluster> others, Pace pace, Phases phases, int round)
            throws IOException, InterruptedException {
        ResourceMeter meter = new ResourceMeter(tested.cluster(), others);
        RunResult result = tested.workload().run(pace, phases, meter);
        Map<Figure, Double> figures = meter.figures(result.operations());
        figures.put(Figure.MEMORY, meter.residentMebibytes());
        figures.putAll(result.figures());
        String name = tested.program().name();
        results.add(
                new Sample(
                        scenario.title(),
                        name,
                        round,
                        figures,
                        result.measurement(),
                        scenario.point()));
    }
}
