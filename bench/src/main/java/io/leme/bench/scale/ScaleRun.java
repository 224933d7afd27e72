package io.leme.bench.scale;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ExternalApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Runs `leme bench cluster`: grows a cluster until it has its size or a step fails. Then it checks
/// the pods, and on a server of its own checks them again after a restart.
public final class ScaleRun implements BenchCommand {
    /// The streams that kube-apiserver allows on a connection, less some for calls.
    private static final int MAX_WATCHES_OF_A_NODE = 90;

    /// Names of pods have room for 14 million, and the turnover needs new ones.
    private static final int MAX_PODS = 5_000_000;

    private static final int MAX_NODES = 500_000;
    private static final Duration READY_WITHIN = Duration.ofMinutes(5);

    private final CommandLine line;
    private final long startNanos = System.nanoTime();
    private final List<ResultCollector> steps = new ArrayList<>();
    private final Map<String, ResultCollector> checks = new LinkedHashMap<>();
    private int podBytes;
    private boolean finished;

    public ScaleRun(CommandLine line) {
        this.line = line;
        int nodes = requireBetween("--nodes", 1, MAX_NODES);
        int podsPerNode = requireBetween("--pods-per-node", 1, MAX_PODS / nodes);
        requireBetween("--steps", 1, nodes);
        requireBetween("--pod-bytes", ReplicaSetPods.MIN_BYTES, Integer.MAX_VALUE);
        requirePositive("--deployments", "--duration");
        requirePositive("--lease-interval", "--node-status-interval", "--list-interval");
        requireNotNegative("--turnover", "--node-lists", "--ramp");
        int mounted = Math.min(podsPerNode, line.number("--deployments"));
        int watched = Math.ceilDiv(mounted * requireBetween("--watched-percent", 0, 100), 100);
        BenchCommand.require(
                2 + 2 * watched <= MAX_WATCHES_OF_A_NODE,
                "--pods-per-node and --watched-percent make more than %d watches of a node"
                        .formatted(MAX_WATCHES_OF_A_NODE));
        BenchCommand.require(
                line.isGiven("--kubeconfig") || line.list("--server-pid", Long::valueOf).isEmpty(),
                "--server-pid needs --kubeconfig");
    }

    @Override
    public CommandLine line() {
        return line;
    }

    public int run() throws IOException, InterruptedException {
        Files.createDirectories(outputDirectory());
        try (ApiServer server = server()) {
            String conditions = conditions(server);
            try {
                growAndCheck(server);
                finished = true;
            } finally {
                if (!steps.isEmpty()) {
                    String text = conditions + System.lineSeparator() + text();
                    System.out.print(text);
                    write("cluster.txt", text);
                }
            }
        }
        return Stream.concat(steps.stream(), checks.values().stream())
                        .allMatch(ResultCollector::passed)
                ? 0
                : 1;
    }

    private ApiServer server() throws IOException, InterruptedException {
        if (!line.isGiven("--kubeconfig")) {
            return LocalApiServer.up(tempDirectory(), javaOptions());
        }
        var endpoint = ApiEndpoint.read(Path.of(line.text("--kubeconfig")));
        return ExternalApiServer.running(endpoint, line.list("--server-pid", Long::valueOf));
    }

    /// @throws IOException if the cluster is in use, or the owners of the pods can't be created
    void growAndCheck(ApiServer server) throws IOException, InterruptedException {
        PodSlots slots;
        try (var admin = ClusterClient.administrator(server, this::progress)) {
            slots = prepare(admin.caller());
            // Without all pods of the last step, it is not known which exist.
            if (!grow(new GrowingCluster(line, server, admin, slots), slots)
                    || hasDied(server, steps.getLast())) {
                return;
            }
            ResultCollector quiet = begin("without load");
            admin.observe(quiet, server, new PodAudit(admin, slots, quiet)::checkAll);
            if (hasDied(server, quiet)) {
                return;
            }
        }
        if (server instanceof LocalApiServer own) {
            restart(own, slots);
        }
    }

    private PodSlots prepare(ApiCaller admin) throws IOException, InterruptedException {
        for (String path : List.of(KubeletClient.NODES, PodSlots.PODS)) {
            if (!admin.call(OutgoingRequest.get(path + "?limit=1"), 200)
                    .json()
                    .path("items")
                    .isEmpty()) {
                throw new IOException(
                        "the server of --kubeconfig must have no nodes and no pods,"
                                + " because the run fills it and deletes nothing, but "
                                + path
                                + " is not empty");
            }
        }
        progress("creating the objects of %d Deployments".formatted(line.number("--deployments")));
        var slots = new PodSlots(admin, line);
        podBytes = PodSlots.podBytes(slots.deployment(0));
        return slots;
    }

    /// Returns whether the last step that was tried has all its pods.
    private boolean grow(GrowingCluster cluster, PodSlots slots) throws InterruptedException {
        int last = line.number("--steps");
        for (int step = 1; ; step++) {
            progress("step %d of %d".formatted(step, last));
            int nodes = (int) ((long) line.number("--nodes") * step / last);
            ResultCollector found = cluster.step(nodes);
            steps.add(found);
            progress(table(List.of(found)).stripTrailing());
            if (step == last
                    || !(found.passed()
                            || (line.isOn("--keep-going") && cluster.hasGrownTo(nodes)))) {
                return slots.nodes() == nodes;
            }
        }
    }

    private void restart(LocalApiServer own, PodSlots slots) throws InterruptedException {
        ResultCollector found = begin("after a restart");
        long stopping = System.nanoTime();
        own.process().close();
        long starting = System.nanoTime();
        found.measure("stop, s", (starting - stopping) / 1e9);
        try {
            own.start();
            try (var admin = ClusterClient.administrator(own.awaitReady(), this::progress)) {
                admin.caller()
                        .awaitStatus(
                                OutgoingRequest.get("/readyz"), READY_WITHIN, 200, 429, 500, 503);
                found.measure("start until ready, s", (System.nanoTime() - starting) / 1e9);
                found.measure("start until ready, server CPU s", own.cpuSeconds());
                admin.observe(found, own, new PodAudit(admin, slots, found)::listByPages);
            }
            var _ = hasDied(own, found);
        } catch (IOException e) {
            found.addProblem(String.valueOf(e.getMessage()));
        }
    }

    private ResultCollector begin(String title) {
        progress(title);
        return checks.computeIfAbsent(title, _ -> new ResultCollector(_ -> {}));
    }

    /// Whether the run's own server has ended, which is then a problem.
    private static boolean hasDied(ApiServer server, ResultCollector found) {
        if (server instanceof LocalApiServer own && !own.process().isAlive()) {
            found.addProblem(own.explain("the server has exited"));
            return true;
        }
        return false;
    }

    private void progress(String text) {
        long elapsed = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        text.lines().forEach(each -> System.err.printf("%4d s  %s%n", elapsed, each));
    }

    private String conditions(ApiServer server) throws IOException {
        String target =
                line.isGiven("--kubeconfig")
                        ? server.endpoint().url().toString()
                        : ("leme up " + line.text("--java-opts")).strip();
        String load =
                "{--turnover} pods replaced a second for each 1,000 nodes; steps of {--duration} s";
        String what =
                "{--deployments} Deployments; " + (line.isOn("--pods-only") ? "pods only" : load);
        return machine() + "; " + target + "; " + describe(what);
    }

    /// A table with a column for each step, and their problems.
    private static String table(List<ResultCollector> columns) {
        var problems = columns.stream().flatMap(each -> each.problems().stream()).toList();
        return TextTable.ofColumns(columns.stream().map(ResultCollector::row).toList()).indent(2)
                + TextTable.lines("  ! ", problems);
    }

    /// The results so far, also of a run that was interrupted.
    String text() {
        var text =
                new StringBuilder(
                        String.format(
                                Locale.ROOT, "steps, with new pods of %,d bytes%n", podBytes));
        text.append(table(steps));
        checks.forEach(
                (title, found) -> text.append("%s%n%s".formatted(title, table(List.of(found)))));
        List<ResultCollector> passed = steps.stream().takeWhile(ResultCollector::passed).toList();
        String verdict =
                passed.isEmpty()
                        ? "the first step failed"
                        : "the steps passed up to %s pods"
                                .formatted(passed.getLast().row().get("pods"));
        return "%s%s%s%n".formatted(text, verdict, finished ? "" : "; the run was interrupted");
    }
}
