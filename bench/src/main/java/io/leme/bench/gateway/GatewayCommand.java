package io.leme.bench.gateway;

import io.leme.bench.gateway.GatewayScenario.Group;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Runs `leme bench gateway`: the load of a Kubernetes cluster on one or more API servers.
public record GatewayCommand(CommandLine line) implements BenchCommand {
    /// Leaves room below the largest request of etcd.
    private static final int MAX_POD_BYTES = 1_000_000;

    private static final Duration COLD_STEP = Duration.ofSeconds(10);

    public int run() throws IOException, InterruptedException {
        checkFlags();
        var options = new ApiServerOptions(line);
        List<ServerSource> servers = options.servers();
        var scenarios = scenarios(GatewayScenario.class, GatewayScenario::isInAll);
        var shape = LoadSession.Shape.of(line);
        String client =
                "; %d connections with HTTP/%s, %d in flight on each"
                        .formatted(shape.connections(), line.text("--http"), shape.streams());
        String machine = machine() + "; " + options.describe(servers) + client;
        var text = new StringBuilder();
        var json = new StringBuilder();
        int status = 0;
        for (Group group : scenarios.stream().map(GatewayScenario::group).distinct().toList()) {
            boolean cold = group == Group.COLD;
            // The steps of each cold server are a table of their own.
            for (int table = 0; table < (cold ? servers.size() : 1); table++) {
                var run = new GatewayRun(line, new ResultCollector(System.err::println));
                if (cold) {
                    run.cold(servers.get(table), COLD_STEP);
                } else {
                    run.measure(
                            scenarios.stream().filter(one -> one.group() == group).toList(),
                            servers);
                }
                Results results = run.results().results(machine + sizes(group));
                String tables = cold ? TextTable.ofSteps(results) : TextTable.of(results);
                String added = results.machine() + System.lineSeparator() + tables;
                write("results.txt", text.append(added));
                write("results.jsonl", json.append(results.jsonLines()));
                System.out.print(added);
                status = results.problems().isEmpty() ? status : 1;
            }
        }
        return status;
    }

    /// Runs `leme bench train-gateway`.
    public int train() throws IOException, InterruptedException {
        Path kubeconfig =
                line.path("--kubeconfig")
                        .orElseThrow(() -> new UsageException("--kubeconfig is required"));
        GatewayTraining.run(ApiEndpoint.read(kubeconfig), 1);
        return 0;
    }

    /// Refuses wrong values before any server starts.
    private void checkFlags() {
        requirePositive("--rounds", "--duration", "--connections", "--streams", "--watched-writes");
        requirePositive("--pods", "--watchers", "--small-pods", "--large-pods", "--custom-objects");
        requireNotNegative("--patch-watchers", "--warm-up", "--ramp");
        requireBetween("--pod-bytes", ReplicaSetPods.MIN_BYTES, MAX_POD_BYTES);
    }

    private String sizes(Group group) {
        String pattern =
                switch (group) {
                    case COLD -> "";
                    case FIRST_CREATES ->
                            "; {--small-pods} small pods, or {--large-pods} of {--pod-bytes} bytes,"
                                    + " after {--idle} idle s; {--rounds} rounds";
                    case SMALL_OBJECTS ->
                            "; {--pods} pods; {--watchers} watchers of {--watched-writes} writes/s;"
                                    + " {--rounds} rounds of {--duration} s";
                    case LARGE_OBJECTS ->
                            "; {--large-pods} pods of {--pod-bytes} bytes with {--patch-watchers}"
                                    + " watchers; {--rounds} rounds of {--duration} s";
                };
        return describe(pattern);
    }
}
