package io.leme.bench;

import io.leme.bench.gateway.ColdRun;
import io.leme.bench.gateway.GatewayPlan;
import io.leme.bench.gateway.GatewayRun;
import io.leme.bench.gateway.GatewayScenario;
import io.leme.bench.gateway.GatewayScenario.Group;
import io.leme.bench.gateway.ServerSource;
import io.leme.bench.gateway.body.ReplicaSetPods;
import io.leme.bench.gateway.http.HttpProtocol;
import io.leme.bench.gateway.write.FirstCreatesRun;
import io.leme.bench.gateway.write.LargeObjectRun;
import io.leme.bench.gateway.write.WriteSizes;
import io.leme.bench.report.Results;
import io.leme.bench.report.StepTable;
import io.leme.bench.report.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs `leme bench gateway`: the load of a Kubernetes cluster on a gateway and its store.
@Command(
        name = "gateway",
        description = {
            "Drives a gateway and its store, other Kubernetes API servers, or several in turn,"
                    + " through TLS with the load of a cluster.",
            "Scenarios with small objects in JSON: create, memory, get, update, lease, list, watch,"
                    + " or `all` of these. With large objects: patch, of the status of watched pods"
                    + " in protobuf, and apply, of custom objects.",
            "Scenarios of new servers: first-small and first-large, the first creates of pods in"
                    + " protobuf; and cold, which takes two minutes: pods are created and"
                    + " read and leases renewed, for 10 s each, then all at once for a minute, then"
                    + " for 10 s each again."
        },
        mixinStandardHelpOptions = true)
final class GatewayCommand implements Callable<Integer> {
    @Option(
            names = "--scenarios",
            split = ",",
            defaultValue = "all",
            description = "scenarios to run (${DEFAULT-VALUE})")
    private List<String> scenarios = List.of();

    @Mixin private ApiServerOptions servers = new ApiServerOptions();

    @Option(
            names = "--http",
            paramLabel = "1.1|2",
            description =
                    "version of HTTP; Go's clients, such as kubelet and kubectl, use 2"
                            + " (${DEFAULT-VALUE})")
    private String http = "2";

    @Option(
            names = "--pods",
            description = "pods that are read, changed and listed (${DEFAULT-VALUE})")
    private int pods = 2000;

    @Option(
            names = "--watchers",
            description =
                    "watchers of one namespace, each on its own connection (${DEFAULT-VALUE})")
    private int watchers = 100;

    @Option(
            names = "--watched-writes",
            defaultValue = "100",
            description = "writes per second, each sent to every watcher (${DEFAULT-VALUE})")
    private double watchedWrites;

    @Option(names = "--small-pods", description = "pods of first-small (${DEFAULT-VALUE})")
    private int smallPods = 1500;

    @Option(
            names = "--idle",
            defaultValue = "0",
            description = "seconds between a start and its first creates (${DEFAULT-VALUE})")
    private double idleSeconds;

    @Option(
            names = "--large-pods",
            description = "pods of first-large and of patch (${DEFAULT-VALUE})")
    private int largePods = 3000;

    @Option(
            names = "--pod-bytes",
            description = "about the size of such a pod in the store (${DEFAULT-VALUE})")
    private int podBytes = ReplicaSetPods.LARGE_BYTES;

    @Option(
            names = "--patch-watchers",
            description = "watchers of the pods of patch; may be 0 (${DEFAULT-VALUE})")
    private int patchWatchers = 10;

    @Option(names = "--custom-objects", description = "objects of apply (${DEFAULT-VALUE})")
    private int customObjects = 500;

    @Option(
            names = "--connections",
            description = "connections of the other loads (${DEFAULT-VALUE})")
    private int connections = 32;

    @Option(
            names = "--streams",
            description =
                    "requests in flight on each of them, with HTTP/2; a Go client has one"
                            + " connection for all its requests (${DEFAULT-VALUE})")
    private int streams = 1;

    @Option(names = "--rounds", description = "measurements of each scenario (${DEFAULT-VALUE})")
    private int rounds = 3;

    @Option(
            names = "--warm-up",
            defaultValue = "10",
            description = "seconds of load before the first round (${DEFAULT-VALUE})")
    private double warmUpSeconds;

    @Option(
            names = "--ramp",
            defaultValue = "1",
            description = "seconds of load before each measurement (${DEFAULT-VALUE})")
    private double rampSeconds;

    @Option(
            names = "--seconds",
            defaultValue = "2",
            description = "length of each measurement (${DEFAULT-VALUE})")
    private double seconds;

    @Option(
            names = "--output",
            description = "directory of results.txt and results.jsonl (${DEFAULT-VALUE})")
    private Path output = Path.of("leme-bench-gateway");

    @Override
    public Integer call() throws IOException, InterruptedException {
        GatewayPlan plan = plan();
        var writeSizes =
                new WriteSizes(smallPods, largePods, podBytes, patchWatchers, customObjects);
        String machine = MachineDescription.describe() + "; " + conditions(plan);
        Consumer<String> progress = System.err::println;
        var files = new ResultFiles(output);
        if (!plan.scenarios(Group.COLD).isEmpty()) {
            for (ServerSource server : plan.servers()) {
                Results cold = new ColdRun(plan, progress).run(server, machine);
                files.add(cold, StepTable.of(cold));
            }
        }
        if (!plan.scenarios(Group.FIRST_CREATES).isEmpty()) {
            Results first =
                    new FirstCreatesRun(
                                    plan, writeSizes, LoadOptions.seconds(idleSeconds), progress)
                            .run(machine + "; " + firstSizes());
            files.add(first, TextTable.of(first));
        }
        if (!plan.scenarios(Group.SMALL_OBJECTS).isEmpty()) {
            Results small = new GatewayRun(plan, progress).run(machine + "; " + sizes());
            files.add(small, TextTable.of(small));
        }
        if (!plan.scenarios(Group.LARGE_OBJECTS).isEmpty()) {
            Results large =
                    new LargeObjectRun(plan, writeSizes, progress)
                            .run(machine + "; " + largeSizes());
            files.add(large, TextTable.of(large));
        }
        return files.isComplete() ? 0 : 1;
    }

    private GatewayPlan plan() throws IOException {
        return new GatewayPlan(
                GatewayScenario.parseAll(scenarios),
                servers.servers(),
                servers.directory(),
                new GatewayPlan.Client(HttpProtocol.of(http), connections, streams),
                new GatewayPlan.Sizes(pods, watchers, watchedWrites),
                new GatewayPlan.Times(
                        rounds,
                        LoadOptions.seconds(warmUpSeconds),
                        LoadOptions.seconds(rampSeconds),
                        LoadOptions.seconds(seconds),
                        GatewayPlan.ColdTimes.DEFAULT));
    }

    private String conditions(GatewayPlan plan) {
        return String.format(
                Locale.ROOT,
                "%s; %d connections with HTTP/%s, %d in flight on each",
                servers.describe(plan.servers()),
                connections,
                http,
                streams);
    }

    private String firstSizes() {
        return String.format(
                Locale.ROOT,
                "%,d small pods, or %,d of %,d bytes, after %.0f idle s; %d rounds",
                smallPods,
                largePods,
                podBytes,
                idleSeconds,
                rounds);
    }

    private String largeSizes() {
        return String.format(
                Locale.ROOT,
                "%,d pods of %,d bytes with %d watchers; %d rounds of %.1f s",
                largePods,
                podBytes,
                patchWatchers,
                rounds,
                seconds);
    }

    private String sizes() {
        return String.format(
                Locale.ROOT,
                "%,d pods; %,d watchers of %,.0f writes/s; %d rounds of %.1f s",
                pods,
                watchers,
                watchedWrites,
                rounds,
                seconds);
    }
}
