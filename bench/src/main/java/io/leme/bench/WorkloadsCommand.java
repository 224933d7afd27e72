package io.leme.bench;

import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.report.Spread;
import io.leme.bench.report.TextTable;
import io.leme.bench.workloads.DeploymentRun;
import io.leme.bench.workloads.DeploymentRun.Times;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs `leme bench workloads`: the time until Deployments are available on simulated nodes.
@Command(
        name = "workloads",
        description =
                "Starts `leme up --nodes` on the loopback interface, creates Deployments one"
                        + " after the other, and measures the time until each is available.",
        mixinStandardHelpOptions = true)
final class WorkloadsCommand implements Callable<Integer> {
    private static final List<String> HEADING = List.of("", "median", "least", "greatest");
    private static final double MEBIBYTE = 1 << 20;

    @Option(names = "--nodes", description = "simulated nodes (${DEFAULT-VALUE})")
    private int nodes = 3;

    @Option(names = "--deployments", description = "Deployments in each round (${DEFAULT-VALUE})")
    private int deployments = 20;

    @Option(names = "--replicas", description = "pods of each Deployment (${DEFAULT-VALUE})")
    private int replicas = 3;

    @Option(
            names = "--resets",
            description =
                    "test cases at the end of a round, each followed by a reset (${DEFAULT-VALUE})")
    private int resets;

    @Option(names = "--rounds", description = "rounds, each on a new server (${DEFAULT-VALUE})")
    private int rounds = 5;

    @Option(names = "--java-opts", description = "more JVM options for the server")
    private String javaOptions = "";

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the server's data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    @Option(
            names = "--against",
            paramLabel = "KUBECONFIG",
            description = "one round on a running cluster, which keeps the Deployments")
    private @Nullable Path against;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (nodes < 1 || deployments < 1 || replicas < 1 || rounds < 1) {
            throw new IllegalArgumentException(
                    "--nodes, --deployments, --replicas and --rounds must be at least 1");
        }
        if (resets < 0 || (resets > 0 && against != null)) {
            throw new IllegalArgumentException("--resets must be at least 0, and 0 with --against");
        }
        List<String> options = ServerProgram.javaOptions(javaOptions);
        var run = new DeploymentRun(nodes, deployments, replicas, resets, options, directory);
        if (against != null) {
            var millis = run.deployAll(against, System.err::println).stream();
            System.out.print(
                    TextTable.layOut(
                            List.of(
                                    HEADING,
                                    row(
                                            "Deployments, ms",
                                            millis.mapToDouble(Double::doubleValue)))));
            return 0;
        }
        List<Times> all = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            System.err.printf("round %d of %d%n", round, rounds);
            all.add(run.run(System.err::println));
        }
        System.out.printf(
                "%s; %d Deployments of %d pods on %d nodes%n%s",
                MachineDescription.describe(),
                deployments,
                replicas,
                nodes,
                TextTable.layOut(rows(all)));
        return 0;
    }

    private List<List<String>> rows(List<Times> all) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(HEADING);
        rows.add(row("start, ms", all, Times::startMillis));
        rows.add(row("first Deployment, ms", all, times -> times.availableMillis().getFirst()));
        if (deployments > 1) {
            rows.add(
                    row(
                            "later Deployments, ms",
                            all.stream().flatMapToDouble(times -> millis(times).skip(1))));
            rows.add(row("all Deployments, ms", all, times -> millis(times).sum()));
        }
        if (resets > 0) {
            rows.add(
                    row(
                            "resets, ms",
                            all.stream()
                                    .flatMap(times -> times.resetMillis().stream())
                                    .mapToDouble(Double::doubleValue)));
        }
        rows.add(row("processor time, ms", all, times -> times.cpuSeconds() * 1000));
        rows.add(row("peak resident memory, MB", all, times -> times.peakBytes() / MEBIBYTE));
        return rows;
    }

    private static DoubleStream millis(Times times) {
        return times.availableMillis().stream().mapToDouble(Double::doubleValue);
    }

    private static List<String> row(String name, List<Times> all, ToDoubleFunction<Times> figure) {
        return row(name, all.stream().mapToDouble(figure));
    }

    private static List<String> row(String name, DoubleStream values) {
        Spread spread = Spread.of(values.toArray());
        return List.of(
                name, whole(spread.median()), whole(spread.least()), whole(spread.greatest()));
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }
}
