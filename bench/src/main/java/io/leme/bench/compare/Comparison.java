package io.leme.bench.compare;

import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Runs every scenario against every server program that supports it.
public final class Comparison {
    private final List<ServerProgram> programs;
    private final List<Scenario> scenarios;
    private final ComparisonPlan plan;
    private final ResultCollector collector;
    private final Consumer<Results> onResults;

    /// @param onResults receives all results so far after each scenario
    public Comparison(
            List<ServerProgram> programs,
            List<Scenario> scenarios,
            ComparisonPlan plan,
            Consumer<String> progress,
            Consumer<Results> onResults) {
        this.programs = List.copyOf(programs);
        this.scenarios = List.copyOf(scenarios);
        this.plan = plan;
        this.collector = new ResultCollector(progress);
        this.onResults = onResults;
    }

    /// Runs all scenarios. A server that fails to start or fails later is missing in the results,
    /// and listed as a problem.
    public Results run(String machine) throws InterruptedException {
        Runnable publish = () -> onResults.accept(collector.results(machine));
        for (List<Scenario> group : groups(scenarios)) {
            Scenario scenario = group.getFirst();
            List<ServerProgram> supported =
                    programs.stream().filter(program -> supports(program, scenario)).toList();
            ScenarioRunner runner = new ScenarioRunner(scenario, plan, collector);
            switch (scenario.kind().clusterLifetime()) {
                case SEVERAL_SCENARIOS -> runner.runShared(supported, group, publish);
                case ALL_ROUNDS -> runner.runTogether(supported);
                case ONE_ROUND -> runner.runOneByOne(supported);
            }
            publish.run();
        }
        return collector.results(machine);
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

    private static boolean supports(ServerProgram program, Scenario scenario) {
        return switch (program.kind()) {
            case LEME, ETCD -> true;
            case GATEWAY -> scenario.kind().hasGateway();
            case CEILING -> scenario.kind().hasCeiling();
        };
    }
}
