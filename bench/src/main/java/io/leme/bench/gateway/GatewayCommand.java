package io.leme.bench.gateway;

import io.leme.bench.gateway.GatewayScenario.Group;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.report.JsonLines;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// Runs `leme bench gateway`: the load of a Kubernetes cluster on one or more API servers.
public record GatewayCommand(CommandLine line) implements BenchCommand {
    /// Leaves room below the largest request of etcd.
    private static final int MAX_POD_BYTES = 1_000_000;

    private static final Duration COLD_STEP = Duration.ofSeconds(10);

    public int run() throws IOException, InterruptedException {
        checkFlags();
        var options = new ApiServerOptions(line);
        List<ServerSource> servers = options.servers();
        List<GatewayScenario> scenarios = GatewayScenario.parseAll(line.list("--scenarios"));
        var shape = LoadSession.Shape.of(line);
        String machine =
                "%s; %s; %d connections with HTTP/%s, %d in flight on each"
                        .formatted(
                                machine(),
                                options.describe(servers),
                                shape.connections(),
                                line.text("--http"),
                                shape.streams());
        var files = new ResultFiles();
        for (Group group : scenarios.stream().map(GatewayScenario::group).distinct().toList()) {
            if (group == Group.COLD) {
                for (ServerSource server : servers) {
                    files.add(
                            newRun().cold(server, COLD_STEP).results(machine), TextTable::ofSteps);
                }
            } else {
                var chosen = scenarios.stream().filter(each -> each.group() == group).toList();
                files.add(
                        newRun().measure(chosen, servers).results(machine + sizes(group)),
                        TextTable::of);
            }
        }
        return files.complete ? 0 : 1;
    }

    /// Runs `leme bench train-gateway`.
    public int train() throws IOException, InterruptedException {
        Path kubeconfig =
                line.path("--kubeconfig")
                        .orElseThrow(() -> new UsageException("--kubeconfig is required"));
        GatewayTraining.run(ApiEndpoint.read(kubeconfig), 1);
        return 0;
    }

    private GatewayRun newRun() {
        return new GatewayRun(line, new ResultCollector(System.err::println));
    }

    /// Refuses wrong values before any server starts.
    private void checkFlags() {
        requirePositive(
                "--rounds",
                "--connections",
                "--streams",
                "--pods",
                "--watchers",
                "--watched-writes");
        requirePositive("--small-pods", "--large-pods", "--custom-objects", "--duration");
        requireNotNegative("--patch-watchers", "--warm-up", "--ramp", "--idle");
        line.number("--pod-bytes", ReplicaSetPods.MIN_BYTES, MAX_POD_BYTES);
    }

    private String sizes(Group group) {
        int rounds = line.number("--rounds");
        String times =
                String.format(Locale.ROOT, "; %d rounds of %.1f s", rounds, seconds("--duration"));
        return switch (group) {
            case COLD -> "";
            case FIRST_CREATES ->
                    String.format(
                            Locale.ROOT,
                            "; %,d small pods, or %,d of %,d bytes, after %.0f idle s; %d rounds",
                            line.number("--small-pods"),
                            line.number("--large-pods"),
                            line.number("--pod-bytes"),
                            seconds("--idle"),
                            rounds);
            case SMALL_OBJECTS ->
                    String.format(
                            Locale.ROOT,
                            "; %,d pods; %,d watchers of %,.0f writes/s%s",
                            line.number("--pods"),
                            line.number("--watchers"),
                            line.decimal("--watched-writes"),
                            times);
            case LARGE_OBJECTS ->
                    String.format(
                            Locale.ROOT,
                            "; %,d pods of %,d bytes with %d watchers%s",
                            line.number("--large-pods"),
                            line.number("--pod-bytes"),
                            line.number("--patch-watchers"),
                            times);
        };
    }

    /// Prints results as they are added, and saves all of them so far.
    private final class ResultFiles {
        private final StringBuilder text = new StringBuilder();
        private final StringBuilder json = new StringBuilder();
        private boolean complete = true;

        void add(Results results, Function<Results, String> table) {
            String added = results.machine() + System.lineSeparator() + table.apply(results);
            complete &= results.problems().isEmpty();
            write("results.txt", text.append(added));
            write("results.jsonl", json.append(JsonLines.of(results)));
            System.out.print(added);
        }
    }
}
