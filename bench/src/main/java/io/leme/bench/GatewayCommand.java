package io.leme.bench;

import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.gateway.ColdRun;
import io.leme.bench.gateway.GatewayPlan;
import io.leme.bench.gateway.GatewayRun;
import io.leme.bench.gateway.GatewayScenario;
import io.leme.bench.gateway.RunningServer;
import io.leme.bench.gateway.http.HttpProtocol;
import io.leme.bench.gateway.http.KubeconfigFile;
import io.leme.bench.report.Results;
import io.leme.bench.report.StepTable;
import io.leme.bench.report.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs `leme bench gateway`: the load of a Kubernetes cluster on a gateway and its store.
@Command(
        name = "gateway",
        description = {
            "Starts a store of one member and a gateway in processes of their own, and drives the"
                    + " gateway through TLS and JSON with the load of a cluster. With --against, it"
                    + " drives any other Kubernetes API server.",
            "Scenarios: create, memory, get, update, lease, list, watch, or `all` of these; and"
                    + " cold, which measures new processes for two minutes: pods are created and"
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

    @Option(
            names = "--against",
            paramLabel = "KUBECONFIG",
            description =
                    "drive the API server of the current context, and start no other; it should"
                            + " have no scheduler and no controllers, which would react to the"
                            + " pods")
    private @Nullable Path against;

    @Option(
            names = "--server-pid",
            split = ",",
            paramLabel = "PID",
            description =
                    "processes of the server of --against: that of the API server, then those of"
                            + " its store; without them the report lacks CPU time and memory")
    private List<Long> serverIds = List.of();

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
            description = "seconds of load before the first scenario (${DEFAULT-VALUE})")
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

    @Option(names = "--java-opts", description = "JVM options for the gateway, as in '-Xmx1g'")
    private String javaOptions = "";

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the servers' data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    @Option(
            names = "--output",
            description = "directory of results.txt and results.jsonl (${DEFAULT-VALUE})")
    private Path output = Path.of("leme-bench-gateway");

    @Override
    public Integer call() throws IOException, InterruptedException {
        GatewayPlan plan = plan();
        String machine = MachineDescription.describe() + "; " + conditions(plan);
        var files = new ResultFiles(output);
        if (plan.scenarios().contains(GatewayScenario.COLD)) {
            Results cold = new ColdRun(plan, System.err::println).run(machine);
            files.add(cold, StepTable.of(cold));
        }
        if (!plan.scenarios().equals(List.of(GatewayScenario.COLD))) {
            Results warm = new GatewayRun(plan, System.err::println).run(machine + "; " + sizes());
            files.add(warm, TextTable.of(warm));
        }
        return files.isComplete() ? 0 : 1;
    }

    private GatewayPlan plan() throws IOException {
        return new GatewayPlan(
                GatewayScenario.parseAll(scenarios),
                runningServer(),
                new GatewayPlan.OwnServer(
                        ServerProgram.javaOptions(javaOptions), List.of(), directory),
                new GatewayPlan.Client(HttpProtocol.of(http), connections, streams),
                new GatewayPlan.Sizes(pods, watchers, watchedWrites),
                new GatewayPlan.Times(
                        rounds,
                        LoadOptions.seconds(warmUpSeconds),
                        LoadOptions.seconds(rampSeconds),
                        LoadOptions.seconds(seconds),
                        GatewayPlan.ColdTimes.DEFAULT));
    }

    private Optional<RunningServer> runningServer() throws IOException {
        if (against != null) {
            return Optional.of(new RunningServer(KubeconfigFile.read(against), serverIds));
        }
        if (!serverIds.isEmpty()) {
            throw new IllegalArgumentException("--server-pid needs --against");
        }
        return Optional.empty();
    }

    private String conditions(GatewayPlan plan) {
        String server = plan.against().map(each -> each.endpoint().url() + "; ").orElse("");
        String options = javaOptions.isBlank() ? "" : "; gateway with " + javaOptions;
        return String.format(
                Locale.ROOT,
                "%s%d connections with HTTP/%s, %d in flight on each%s",
                server,
                connections,
                http,
                streams,
                options);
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
