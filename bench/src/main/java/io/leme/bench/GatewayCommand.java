package io.leme.bench;

import io.leme.bench.gateway.ColdRun;
import io.leme.bench.gateway.FirstCreatesRun;
import io.leme.bench.gateway.GatewayPlan;
import io.leme.bench.gateway.GatewayRun;
import io.leme.bench.gateway.GatewayScenario;
import io.leme.bench.gateway.GatewayScenario.Group;
import io.leme.bench.gateway.GatewayTraining;
import io.leme.bench.gateway.LargeObjectRun;
import io.leme.bench.gateway.WriteSizes;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpProtocol;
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
record GatewayCommand(CommandLine line) implements BenchCommand {
    int run() throws IOException, InterruptedException {
        var servers = new ApiServerOptions(line);
        GatewayPlan plan = plan(servers.servers());
        var sizes =
                new WriteSizes(
                        line.number("--small-pods"),
                        line.number("--large-pods"),
                        line.number("--pod-bytes"),
                        line.number("--patch-watchers"),
                        line.number("--custom-objects"));
        Duration idle = line.seconds("--idle");
        String machine =
                "%s; %s; %d connections with HTTP/%s, %d in flight on each"
                        .formatted(
                                machine(),
                                servers.describe(plan.servers()),
                                plan.client().connections(),
                                line.text("--http"),
                                plan.client().streams());

        var files = new ResultFiles();
        if (!plan.scenarios(Group.COLD).isEmpty()) {
            for (ServerSource server : plan.servers()) {
                files.add(new ColdRun(plan, collector()).run(server, machine), TextTable::ofSteps);
            }
        }
        if (!plan.scenarios(Group.FIRST_CREATES).isEmpty()) {
            var run = new FirstCreatesRun(plan, sizes, idle, collector());
            files.add(run.run(machine + firstSizes(sizes)), TextTable::of);
        }
        if (!plan.scenarios(Group.SMALL_OBJECTS).isEmpty()) {
            var run = new GatewayRun(plan, collector());
            files.add(run.run(machine + smallSizes(plan.sizes())), TextTable::of);
        }
        if (!plan.scenarios(Group.LARGE_OBJECTS).isEmpty()) {
            var run = new LargeObjectRun(plan, sizes, collector());
            files.add(run.run(machine + largeSizes(sizes)), TextTable::of);
        }
        return files.complete ? 0 : 1;
    }

    /// Runs `leme bench train-gateway`.
    int train() throws IOException, InterruptedException {
        Path kubeconfig =
                line.path("--kubeconfig")
                        .orElseThrow(() -> new UsageException("--kubeconfig is required"));
        GatewayTraining.run(ApiEndpoint.read(kubeconfig), 1);
        return 0;
    }

    private static ResultCollector collector() {
        return new ResultCollector(System.err::println);
    }

    private GatewayPlan plan(List<ServerSource> servers) {
        return new GatewayPlan(
                GatewayScenario.parseAll(line.list("--scenarios")),
                servers,
                tempDirectory(),
                new GatewayPlan.Client(
                        HttpProtocol.of(line.text("--http")),
                        line.number("--connections"),
                        line.number("--streams")),
                new GatewayPlan.Sizes(
                        line.number("--pods"),
                        line.number("--watchers"),
                        line.decimal("--watched-writes")),
                new GatewayPlan.Times(
                        line.number("--rounds"),
                        line.seconds("--warm-up"),
                        line.seconds("--ramp"),
                        line.seconds("--duration"),
                        GatewayPlan.ColdTimes.DEFAULT));
    }

    private String firstSizes(WriteSizes sizes) {
        return String.format(
                Locale.ROOT,
                "; %,d small pods, or %,d of %,d bytes, after %.0f idle s; %d rounds",
                sizes.smallPods(),
                sizes.largePods(),
                sizes.largePodBytes(),
                seconds("--idle"),
                line.number("--rounds"));
    }

    private String largeSizes(WriteSizes sizes) {
        return String.format(
                Locale.ROOT,
                "; %,d pods of %,d bytes with %d watchers; %d rounds of %.1f s",
                sizes.largePods(),
                sizes.largePodBytes(),
                sizes.watchers(),
                line.number("--rounds"),
                seconds("--duration"));
    }

    private String smallSizes(GatewayPlan.Sizes sizes) {
        return String.format(
                Locale.ROOT,
                "; %,d pods; %,d watchers of %,.0f writes/s; %d rounds of %.1f s",
                sizes.pods(),
                sizes.watchers(),
                sizes.watchedWrites(),
                line.number("--rounds"),
                seconds("--duration"));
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
