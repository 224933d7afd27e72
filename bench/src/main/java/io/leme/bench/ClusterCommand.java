package io.leme.bench;

import io.leme.bench.scale.ScalePlan;
import io.leme.bench.scale.ScaleReport;
import io.leme.bench.scale.ScaleRun;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ExternalApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.ApiEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Runs `leme bench cluster`: tests a large cluster against the latency objectives of Kubernetes.
record ClusterCommand(CommandLine line) implements BenchCommand {
    int run() throws IOException, InterruptedException {
        ScalePlan plan = plan();
        Files.createDirectories(outputDirectory());
        try (ApiServer server = server()) {
            String conditions = conditions(plan, server);
            long start = System.nanoTime();
            var run = new ScaleRun(plan, server, text -> showProgress(start, text));
            try {
                run.run();
            } finally {
                publish(conditions, run.report());
            }
            return run.report().passed() ? 0 : 1;
        }
    }

    private ScalePlan plan() {
        return new ScalePlan(
                new ScalePlan.Shape(
                        line.number("--nodes"),
                        line.number("--pods-per-node"),
                        line.number("--deployments"),
                        line.number("--pod-bytes"),
                        line.number("--watched-percent")),
                new ScalePlan.Rates(
                        line.decimal("--turnover"),
                        line.decimal("--node-lists"),
                        line.seconds("--lease-interval"),
                        line.seconds("--node-status-interval"),
                        line.seconds("--list-interval")),
                line.number("--steps"),
                line.seconds("--ramp"),
                line.seconds("--duration"),
                line.isOn("--pods-only"),
                line.isOn("--keep-going"));
    }

    private ApiServer server() throws IOException, InterruptedException {
        List<Long> ids = line.list("--server-pid", Long::valueOf);
        if (line.isGiven("--kubeconfig")) {
            return ExternalApiServer.running(
                    ApiEndpoint.read(Path.of(line.text("--kubeconfig"))), ids);
        }
        if (!ids.isEmpty()) {
            throw new IllegalArgumentException("--server-pid needs --kubeconfig");
        }
        return LocalApiServer.up(tempDirectory(), javaOptions());
    }

    private String conditions(ScalePlan plan, ApiServer server) throws IOException {
        String target =
                line.isGiven("--kubeconfig")
                        ? server.endpoint().url().toString()
                        : ("leme up " + line.text("--java-opts")).strip();
        String load =
                String.format(
                        Locale.ROOT,
                        "%.1f pods replaced a second for each 1,000 nodes; steps of %.0f s",
                        plan.rates().turnover(),
                        seconds("--duration"));
        return "%s; %s; %d Deployments; %s"
                .formatted(
                        machine(),
                        target,
                        plan.shape().deployments(),
                        plan.podsOnly() ? "pods only" : load);
    }

    private static void showProgress(long startNanos, String text) {
        long elapsed = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        text.lines().forEach(line -> System.err.printf("%4d s  %s%n", elapsed, line));
    }

    private void publish(String conditions, ScaleReport report) {
        if (!report.steps().isEmpty()) {
            String text = conditions + System.lineSeparator() + report.text();
            System.out.print(text);
            write("cluster.txt", text);
        }
    }
}
