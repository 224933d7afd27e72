package io.leme.bench;

import io.leme.bench.history.HistoryDirectory;
import io.leme.bench.history.HistoryPlan;
import io.leme.bench.history.HistoryRun;
import io.leme.bench.history.WrittenHistory;
import io.leme.bench.overload.OverloadPlan;
import io.leme.bench.overload.OverloadRun;
import io.leme.bench.overload.OverloadScenario;
import io.leme.bench.overload.RunReport;
import io.leme.bench.overload.SoakRun;
import io.leme.bench.workloads.DeploymentRun;
import io.leme.bench.workloads.DeploymentRun.Times;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.report.Spread;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// The commands that start `leme up` and measure one aspect of it.
record UpBenchmarks(CommandLine line) implements BenchCommand {
    private static final List<String> HEADING = List.of("", "median", "least", "greatest");
    private static final double MEBIBYTE = 1 << 20;

    int overload() throws IOException, InterruptedException {
        List<String> http = line.list("--http");
        int keys = line.number("--keys");
        var plan =
                new OverloadPlan(
                        OverloadScenario.parseAll(line.list("--scenarios")),
                        line.number("--rounds"),
                        http.stream().map(HttpProtocol::of).toList(),
                        OverloadPlan.Amounts.full(line.number("--pods"), keys),
                        javaOptionsWithHeap(),
                        tempDirectory(),
                        true,
                        line.seconds("--idle"));
        String load =
                "%d rounds with HTTP %s; %d keys"
                        .formatted(plan.rounds(), String.join(", ", http), keys);
        return publish("overload.txt", load, new OverloadRun(plan, System.err::println).run());
    }

    int soak() throws IOException, InterruptedException {
        var plan =
                new SoakRun.SoakPlan(
                        line.number("--kinds"),
                        line.number("--updates"),
                        line.number("--object-bytes"),
                        line.seconds("--duration"),
                        javaOptionsWithHeap(),
                        tempDirectory());
        var run = new SoakRun(plan, System.err::println);
        String load = plan.kinds() + " kinds with objects of " + plan.objectBytes() + " bytes";
        int status = publish("soak.txt", load, run.run());
        write("soak.svg", run.plot());
        return status;
    }

    private List<String> javaOptionsWithHeap() {
        List<String> options = new ArrayList<>(javaOptions());
        if (!line.text("--heap").equals("default")) {
            options.addFirst("-Xmx" + line.text("--heap"));
        }
        return options;
    }

    /// Prints and saves a report, and returns the exit status.
    private int publish(String file, String load, RunReport report) {
        String heap = (line.text("--heap") + " " + line.text("--java-opts")).strip();
        String text = "%s; %s; heap %s%n%s".formatted(machine(), load, heap, report.text());
        System.out.print(text);
        write(file, text);
        return report.problems().isEmpty() ? 0 : 1;
    }

    int history() throws IOException, InterruptedException {
        var plan =
                new HistoryPlan(
                        line.number("--pods"),
                        line.longNumber("--changes"),
                        line.number("--turnover"));
        var run = new HistoryRun(line.number("--warm-up"), line.number("--rounds"));
        try (var closer = new Closer()) {
            Optional<Path> kept = line.path("--keep");
            Path root =
                    kept.isPresent()
                            ? kept.get()
                            : closer.add(DataDirectory.create(tempDirectory())).path();
            var data = new HistoryDirectory(root.toAbsolutePath(), javaOptions());
            WrittenHistory history = data.prepare(plan, System.err::println);
            print(history, run.measure(data, history));
            return 0;
        }
    }

    private void print(WrittenHistory history, HistoryRun.Costs costs) {
        System.out.printf(
                Locale.ROOT,
                "%s; %,d changes of %,d pods with a turnover of %d %%, written in %,d s%n",
                machine(),
                history.plan().changes(),
                history.plan().pods(),
                history.plan().turnoverPercent(),
                history.writingSeconds());
        print(
                List.of(
                        HEADING,
                        row("list of the present, ms", costs.present()),
                        row("list at a past moment, ms", costs.past()),
                        row("log of one pod, ms", costs.log())));
        double heap = costs.heapBytes() < 0 ? Double.NaN : costs.heapBytes() / MEBIBYTE;
        print(
                List.of(
                        row(
                                "past list / present list",
                                costs.past().median() / costs.present().median()),
                        row("history, MB", history.historyBytes() / MEBIBYTE),
                        row("disk, MB", costs.diskBytes() / MEBIBYTE),
                        row("resident memory, MB", costs.residentBytes() / MEBIBYTE),
                        row("live heap, MB", heap)));
    }

    private static void print(List<List<String>> rows) {
        System.out.print(TextTable.layOut(rows));
    }

    int workloads() throws IOException, InterruptedException {
        var run =
                new DeploymentRun(
                        line.number("--nodes"),
                        line.number("--deployments"),
                        line.number("--replicas"),
                        line.number("--resets"),
                        javaOptions(),
                        tempDirectory());
        int rounds = line.number("--rounds");
        if (run.nodes() < 1 || run.deployments() < 1 || run.replicas() < 1 || rounds < 1) {
            throw new IllegalArgumentException(
                    "--nodes, --deployments, --replicas and --rounds must be at least 1");
        }
        if (run.resets() < 0 || (run.resets() > 0 && line.isGiven("--kubeconfig"))) {
            throw new IllegalArgumentException(
                    "--resets must be at least 0, and 0 with --kubeconfig");
        }
        if (line.isGiven("--kubeconfig")) {
            var millis =
                    run.deployAll(
                            ApiEndpoint.read(Path.of(line.text("--kubeconfig"))),
                            System.err::println);
            print(List.of(HEADING, row("Deployments, ms", millis, each -> each)));
            return 0;
        }
        List<Times> all = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            System.err.printf("round %d of %d%n", round, rounds);
            all.add(run.run(System.err::println));
        }
        System.out.printf(
                "%s; %d Deployments of %d pods on %d nodes%n",
                machine(), run.deployments(), run.replicas(), run.nodes());
        print(rows(all));
        return 0;
    }

    private static List<List<String>> rows(List<Times> all) {
        List<List<String>> rows = new ArrayList<>(List.of(HEADING));
        rows.add(row("start, ms", all, Times::startMillis));
        rows.add(row("first Deployment, ms", all, times -> times.availableMillis().getFirst()));
        var later = all.stream().flatMap(each -> each.availableMillis().stream().skip(1)).toList();
        if (!later.isEmpty()) {
            rows.add(row("later Deployments, ms", later, each -> each));
            rows.add(
                    row(
                            "all Deployments, ms",
                            all,
                            times -> times.availableMillis().stream().reduce(0.0, Double::sum)));
        }
        var resets = all.stream().flatMap(each -> each.resetMillis().stream()).toList();
        if (!resets.isEmpty()) {
            rows.add(row("resets, ms", resets, each -> each));
        }
        rows.add(row("processor time, ms", all, times -> times.cpuSeconds() * 1000));
        rows.add(row("peak resident memory, MB", all, times -> times.peakBytes() / MEBIBYTE));
        return rows;
    }

    private static <T> List<String> row(String name, List<T> all, ToDoubleFunction<T> figure) {
        return row(name, Spread.of(all.stream().mapToDouble(figure).toArray()));
    }

    private static List<String> row(String name, Spread spread) {
        return row(name, spread.median(), spread.least(), spread.greatest());
    }

    private static List<String> row(String name, double... figures) {
        return Stream.concat(Stream.of(name), Arrays.stream(figures).mapToObj(Spread::format))
                .toList();
    }
}
