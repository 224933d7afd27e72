package io.leme.bench.workloads;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.WatchQueue;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.SpreadTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Runs `leme bench workloads`. Each round starts a new cluster, and creates Deployments in it,
/// each when the one before is available.
public record DeploymentRun(CommandLine line) implements BenchCommand {
    private static final int CASE_REPLICAS = 3;
    private static final int CASE_CONFIG_MAPS = 10;
    private static final String SIMULATION = "simulation.leme.io/v1alpha1";
    private static final Pattern AVAILABLE = Pattern.compile("\"availableReplicas\":(\\d+)");
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);
    private static final Duration LONGEST_ROLLOUT = Duration.ofMinutes(15);

    public int run() throws IOException, InterruptedException {
        requirePositive("--nodes", "--deployments", "--replicas", "--rounds");
        requireNotNegative("--resets");
        BenchCommand.require(
                line.number("--resets") == 0 || !line.isGiven("--kubeconfig"),
                "--resets and --kubeconfig exclude each other");
        var table = new SpreadTable();
        if (line.isGiven("--kubeconfig")) {
            var endpoint = ApiEndpoint.read(Path.of(line.text("--kubeconfig")));
            deployAll(endpoint).forEach(millis -> table.add("Deployments, ms", millis));
        } else {
            for (int round = 1; round <= line.number("--rounds"); round++) {
                System.err.printf("round %d of %d%n", round, line.number("--rounds"));
                measureRound(table);
            }
            String load = "{--deployments} Deployments of {--replicas} pods on {--nodes} nodes";
            System.out.println(machine() + "; " + describe(load));
        }
        System.out.print(table.text());
        return 0;
    }

    /// The start lasts until the nodes are ready, and counts for the processor time.
    private void measureRound(SpreadTable table) throws IOException, InterruptedException {
        try (var server =
                LocalApiServer.up(
                        tempDirectory(), javaOptions(), "--nodes=" + line.number("--nodes"))) {
            table.add("start, ms", server.startFigures().getOrDefault(Figure.READY, 0.0));
            List<Double> all = deployAll(server.endpoint());
            table.add("first Deployment, ms", all.getFirst());
            if (all.size() > 1) {
                all.stream().skip(1).forEach(millis -> table.add("later Deployments, ms", millis));
                table.add("all Deployments, ms", all.stream().reduce(0.0, Double::sum));
            }
            if (line.number("--resets") > 0) {
                runCases(server.endpoint(), table);
            }
            table.add("processor time, ms", server.cpuSeconds() * 1000);
            table.add("peak resident memory, MB", server.peakResidentBytes() / (double) (1 << 20));
        }
    }

    /// Returns the milliseconds until each Deployment was available.
    private List<Double> deployAll(ApiEndpoint endpoint) throws IOException, InterruptedException {
        List<Double> available = new ArrayList<>();
        for (int i = 0; i < line.number("--deployments"); i++) {
            available.add(deploy(endpoint, "default", "web-" + i, line.number("--replicas")));
        }
        return available;
    }

    /// Each test case begins with the same saved cluster. It creates a namespace with config maps,
    /// a Service and a Deployment, and scales the first saved Deployment.
    private void runCases(ApiEndpoint endpoint, SpreadTable table)
            throws IOException, InterruptedException {
        String control =
                "{'apiVersion':'" + SIMULATION + "','kind':'%s','metadata':{'name':'bench'}}";
        String scale = "{\"spec\":{\"replicas\":%d}}".formatted(line.number("--replicas") + 1);
        try (ApiCaller caller = endpoint.connect()) {
            var objects = new BenchNamespace(caller, "case");
            create(
                    caller,
                    "/apis/" + SIMULATION + "/clustersnapshots",
                    control.formatted("ClusterSnapshot"));
            for (int i = 0; i < line.number("--resets"); i++) {
                create(caller, "/api/v1/namespaces", "{'metadata':{'name':'case'}}");
                for (int map = 0; map < CASE_CONFIG_MAPS; map++) {
                    create(
                            caller,
                            objects.path("configmaps"),
                            "{'metadata':{'name':'map-" + map + "'}}");
                }
                create(
                        caller,
                        objects.path("services"),
                        "{'metadata':{'name':'app'},'spec':{'selector':{'app':'app'},"
                                + "'ports':[{'port':80}]}}");
                caller.call(
                        OutgoingRequest.mergePatch(deployments("default") + "/web-0", scale), 200);
                deploy(endpoint, objects.name(), "app", CASE_REPLICAS);
                long start = System.nanoTime();
                create(
                        caller,
                        "/apis/" + SIMULATION + "/clusterresets",
                        control.formatted("ClusterReset"));
                table.add("resets, ms", (System.nanoTime() - start) / 1e6);
            }
        }
    }

    private static double deploy(ApiEndpoint endpoint, String namespace, String name, int replicas)
            throws IOException, InterruptedException {
        String manifest =
                """
                {"metadata":{"name":"%1$s"},"spec":{"replicas":%2$d,"selector":{"matchLabels":\
                {"app":"%1$s"}},"template":{"metadata":{"labels":{"app":"%1$s"}},"spec":\
                {"containers":[{"name":"web","image":"web:1","resources":{"requests":\
                {"cpu":"100m","memory":"64Mi"}}}]}}}}\
                """
                        .formatted(name, replicas);
        try (ApiCaller caller = endpoint.connect()) {
            long start = System.nanoTime();
            String version =
                    ObjectHead.ofJson(create(caller, deployments(namespace), manifest)).version();
            var events = new WatchQueue();
            var list =
                    OutgoingRequest.get(
                            deployments(namespace) + "?fieldSelector=metadata.name%3D" + name);
            new ApiWatch(caller, 0, list, events).startAfter(Long.parseLong(version));
            var available = new AtomicInteger();
            Predicate<ObjectHead> isComplete =
                    event -> {
                        AVAILABLE
                                .matcher(event.json())
                                .results()
                                .forEach(found -> available.set(Integer.parseInt(found.group(1))));
                        return available.get() == replicas;
                    };
            while (!events.await(isComplete, PROGRESS_INTERVAL)) {
                String progress =
                        "%s: %d of %d available".formatted(name, available.get(), replicas);
                if (System.nanoTime() - start > LONGEST_ROLLOUT.toNanos()) {
                    throw new IOException(progress);
                }
                System.err.println(progress);
            }
            return (System.nanoTime() - start) / 1e6;
        }
    }

    private static String deployments(String namespace) {
        return "/apis/apps/v1/namespaces/" + namespace + "/deployments";
    }

    /// @param object JSON, in which single quotes stand for double ones
    private static String create(ApiCaller caller, String path, String object)
            throws IOException, InterruptedException {
        return caller.call(OutgoingRequest.post(path, object.replace('\'', '"')), 201).text();
    }
}
