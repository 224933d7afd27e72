package io.leme.bench;

import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.gateway.RunningServer;
import io.leme.bench.gateway.body.ReplicaSetPods;
import io.leme.bench.gateway.http.KubeconfigFile;
import io.leme.bench.scale.ScalePlan;
import io.leme.bench.scale.ScaleReport;
import io.leme.bench.scale.ScaleRun;
import io.leme.bench.scale.ScaleServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs `leme bench cluster`: the clients of a large cluster, against Kubernetes' objectives.
@Command(
        name = "cluster",
        description = {
            "Starts `leme up` on the loopback interface, and plays the kubelets, the"
                    + " scheduler and the ReplicaSet controller of a cluster that grows in steps."
                    + " With --against, it drives any other Kubernetes API server.",
            "A step passes if the p99 of single calls is under 1 s and that of lists"
                    + " under 30 s, without errors and missed events. The run stops at the first"
                    + " step that fails, checks all pods, and exits with 1 if anything failed."
                    + " Writes cluster.txt."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class ClusterCommand implements Callable<Integer> {
    @Option(names = "--nodes", description = "nodes of the last step (${DEFAULT-VALUE})")
    private int nodes = 5000;

    @Option(names = "--steps", description = "steps of equal size (${DEFAULT-VALUE})")
    private int steps = 5;

    @Option(names = "--pods-per-node", description = "pods on each node (${DEFAULT-VALUE})")
    private int podsPerNode = 30;

    @Option(names = "--pod-bytes", description = "size of a new pod's JSON (${DEFAULT-VALUE})")
    private int podBytes = ReplicaSetPods.LARGE_BYTES;

    @Option(names = "--deployments", description = "owners of the pods (${DEFAULT-VALUE})")
    private int deployments = 300;

    @Option(
            names = "--watched-percent",
            description =
                    "share of the Deployments whose config map and secret kubelets"
                            + " watch (${DEFAULT-VALUE})")
    private int watchedPercent = 10;

    @Option(
            names = "--turnover",
            defaultValue = "4",
            description = "pods replaced a second, for each 1,000 nodes (${DEFAULT-VALUE})")
    private double turnover;

    @Option(
            names = "--node-lists",
            defaultValue = "10",
            description = "lists of one node's pods a second (${DEFAULT-VALUE})")
    private double nodeLists;

    @Option(
            names = "--lease-interval",
            defaultValue = "10",
            description = "seconds between the renewals of a node's lease (${DEFAULT-VALUE})")
    private double leaseSeconds;

    @Option(
            names = "--node-status-interval",
            defaultValue = "300",
            description = "seconds between the reports of a node's status (${DEFAULT-VALUE})")
    private double nodeStatusSeconds;

    @Option(
            names = "--list-interval",
            defaultValue = "10",
            description =
                    "seconds between the lists of a namespace's pods, those of all"
                            + " nodes, and the changes of a config map and a secret"
                            + " (${DEFAULT-VALUE})")
    private double listSeconds;

    @Option(
            names = "--ramp",
            defaultValue = "5",
            description = "seconds of load before each measurement (${DEFAULT-VALUE})")
    private double rampSeconds;

    @Option(
            names = "--seconds",
            defaultValue = "30",
            description = "length of the measurement in each step (${DEFAULT-VALUE})")
    private double seconds;

    @Option(
            names = "--pods-only",
            description = "no kubelets and no load: only store the pods, and check them")
    private boolean podsOnly;

    @Option(names = "--keep-going", description = "go on after a step that fails under its load")
    private boolean keepGoing;

    @Option(
            names = "--against",
            paramLabel = "KUBECONFIG",
            description =
                    "drive the API server of the current context as its administrator;"
                            + " it must have no nodes, pods, scheduler or controllers, and keeps"
                            + " all objects")
    private @Nullable Path against;

    @Option(
            names = "--server-pid",
            split = ",",
            paramLabel = "PID",
            description =
                    "processes of the server of --against and of its store; without"
                            + " them the report lacks CPU time and memory")
    private List<Long> serverIds = List.of();

    @Option(names = "--java-opts", description = "JVM options for the server, as in '-Xmx1g'")
    private String javaOptions = "";

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the server's data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    @Option(names = "--output", description = "directory of cluster.txt (${DEFAULT-VALUE})")
    private Path output = Path.of("leme-bench-cluster");

    @Override
    public Integer call() throws IOException, InterruptedException {
        ScalePlan plan = plan();
        Files.createDirectories(output);
        try (ScaleServer server = server()) {
            String conditions = conditions(server);
            long start = System.nanoTime();
            var run = new ScaleRun(plan, server, line -> showProgress(start, line));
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
                new ScalePlan.Shape(nodes, podsPerNode, deployments, podBytes, watchedPercent),
                new ScalePlan.Rates(
                        turnover,
                        nodeLists,
                        LoadOptions.seconds(leaseSeconds),
                        LoadOptions.seconds(nodeStatusSeconds),
                        LoadOptions.seconds(listSeconds)),
                steps,
                LoadOptions.seconds(rampSeconds),
                LoadOptions.seconds(seconds),
                podsOnly,
                keepGoing);
    }

    private ScaleServer server() throws IOException, InterruptedException {
        if (against != null) {
            return new ScaleServer.Foreign(
                    new RunningServer(KubeconfigFile.read(against), serverIds));
        }
        if (!serverIds.isEmpty()) {
            throw new IllegalArgumentException("--server-pid needs --against");
        }
        return ScaleServer.Own.start(directory, ServerProgram.javaOptions(javaOptions));
    }

    private String conditions(ScaleServer server) throws IOException {
        String target =
                against == null
                        ? ("leme up " + javaOptions).strip()
                        : server.endpoint().url().toString();
        String load =
                podsOnly
                        ? "pods only"
                        : String.format(
                                Locale.ROOT,
                                "%.1f pods replaced a second for each 1,000 nodes; steps of %.0f s",
                                turnover,
                                seconds);
        return "%s; %s; %d Deployments; %s"
                .formatted(MachineDescription.describe(), target, deployments, load);
    }

    private static void showProgress(long startNanos, String text) {
        long elapsed = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        text.lines().forEach(line -> System.err.printf("%4d s  %s%n", elapsed, line));
    }

    private void publish(String conditions, ScaleReport report) throws IOException {
        if (!report.steps().isEmpty()) {
            String text = conditions + System.lineSeparator() + report.text();
            System.out.print(text);
            Files.writeString(output.resolve("cluster.txt"), text);
        }
    }
}
