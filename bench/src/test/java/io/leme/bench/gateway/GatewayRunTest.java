package io.leme.bench.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.BenchLines;
import io.leme.bench.ShortLivedJvm;
import io.leme.machinery.pki.PemFiles;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ExternalApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.WatchStreams;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Target;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.Sample;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("benchmark")
class GatewayRunTest {
    private static final String SMALL =
            """
            gateway --connections=2 --pods=20 --watchers=3 --watched-writes=20 --rounds=1
            --warm-up=0 --ramp=50ms --duration=1500ms --large-pods=5 --patch-watchers=2
            --custom-objects=3\
            """;

    @TempDir private Path directory;

    /// The runs share a server, because its start takes most of the time. The few writes run beside
    /// the others, because each run waits five seconds for the end of its namespace.
    @Test
    void everyScenarioIsMeasuredAndARunningServerKeepsNothing() throws Exception {
        try (var running = (LocalApiServer) own().open();
                var threads = Executors.newSingleThreadExecutor()) {
            var server =
                    new ServerSource.Running(
                            ExternalApiServer.running(running.endpoint(), running.processIds()));
            Future<?> writes =
                    threads.submit(() -> {
                        measureWrites(server);
                        return null;
                    });
            measureWithoutProcesses(
                    new ServerSource.Running(
                            ExternalApiServer.running(running.endpoint(), List.of())));
            measureEveryScenario(server);
            writes.get();

            assertThat(get(running, "/api/v1/namespaces"))
                    .contains("kube-system")
                    .doesNotContain("leme-bench");
            assertThat(get(running, "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"))
                    .doesNotContain("widgets");
            GatewayTraining.run(running.endpoint(), 40);
            useKeysAsAnApplication(running.endpoint());
            assertThat(running.liveHeapBytes()).isPositive();
        }
        assertThat(directory.resolve("servers")).as("data of ended servers").isEmptyDirectory();
    }

    private void useKeysAsAnApplication(ApiEndpoint administrator) throws Exception {
        String pem = PemFiles.bundle(administrator.trust().authorities().orElseThrow());
        Path authority = Files.writeString(directory.resolve("ca.crt"), pem);
        var tls = new Target.Tls(authority, Optional.empty(), Optional.empty());
        var gateway = new Target(List.of(administrator.url()), Optional.of(tls));
        var keys = new KeyGenerator("key-", 3, 10);
        try (var connections = Connections.open(KeyApplication.create(administrator, gateway), 1);
                var watchers = WatchStreams.withPreviousValues(connections, keys, 1)) {
            Loads.putAll(connections, keys);
            watchers.take(keys.count());
        }
    }

    private void measureEveryScenario(ServerSource server) throws Exception {
        Results results = measure("--http=1.1 --scenarios=all", server);

        assertThat(results.scenarios())
                .containsExactly("create", "memory", "get", "update", "lease", "list", "watch");
        assertThat(results.samples())
                .filteredOn(sample -> !sample.scenario().equals("memory"))
                .allSatisfy(GatewayRunTest::hasRateAndLatency);
    }

    @Test
    void aNewServerIsMeasuredFromItsStart() throws Exception {
        GatewayRun run = newRun("--scenarios=cold");

        run.cold(own(), Duration.ofSeconds(1));

        Results results = run.results().results("a test");

        assertThat(results.problems()).isEmpty();
        assertThat(results.scenarios())
                .containsExactly(
                        "start",
                        "create, 0-1 s",
                        "get, 1-2 s",
                        "lease, 2-3 s",
                        "mixed, 3-9 s",
                        "create, 9-10 s",
                        "get, 10-11 s",
                        "lease, 11-12 s");
        Sample start = results.samples().getFirst();
        assertThat(start.figures()).containsOnlyKeys(Figure.READY, Figure.READY_CPU);
        assertThat(results.samples().subList(1, results.samples().size()))
                .as("a loaded machine may answer nothing in some second")
                .allSatisfy(
                        each -> assertThat(each.figures()).containsKeys(Figure.RATE, Figure.P99))
                .anySatisfy(GatewayRunTest::hasRateAndLatency);
        assertThat(directory.resolve("servers")).as("data of ended servers").isEmptyDirectory();
    }

    private void measureWithoutProcesses(ServerSource against) throws Exception {
        Results results = measure("--scenarios=memory,lease,watch", against);

        assertThat(results.scenarios()).as("memory is not known").containsExactly("lease", "watch");
        assertThat(results.samples().getFirst().figures())
                .containsKeys(Figure.RATE, Figure.DRIVER_CPU)
                .doesNotContainKeys(Figure.CPU, Figure.GATEWAY_MEMORY);
    }

    private void measureWrites(ServerSource server) throws Exception {
        Results first = measure("--rounds=2 --scenarios=first-large", server);
        Results large =
                measure("--rounds=2 --ramp=0 --duration=100ms --scenarios=patch,apply", server);

        assertThat(first.samples())
                .as("a running server is new once")
                .map(each -> each.measurement().operations())
                .containsExactly(5L);
        assertThat(large.samples())
                .map(Sample::scenario)
                .containsExactly("patch", "patch", "apply", "apply");
        assertThat(large.samples().getFirst().figures())
                .containsEntry(Figure.ENDED_WATCHES, 0.0)
                .containsKeys(Figure.CPU, Figure.TOTAL_MEMORY);
    }

    private Results measure(String flags, ServerSource server) throws Exception {
        GatewayRun run = newRun(flags);
        var scenarios = run.scenarios(GatewayScenario.class, GatewayScenario::isInAll);
        run.measure(scenarios, List.of(server));
        Results results = run.results().results("a test");
        assertThat(results.problems()).isEmpty();
        return results;
    }

    private GatewayRun newRun(String flags) {
        return new GatewayRun(
                BenchLines.of(SMALL + " " + flags, directory), new ResultCollector(_ -> {}));
    }

    private ServerSource own() {
        return new ServerSource.Gateway(
                directory.resolve("servers"),
                ShortLivedJvm.options(),
                ServerProgram.leme(ShortLivedJvm.options()));
    }

    private static String get(ApiServer server, String path) throws Exception {
        try (ApiCaller caller = server.endpoint().connect()) {
            return caller.call(OutgoingRequest.get(path), 200).text();
        }
    }

    private static void hasRateAndLatency(Sample sample) {
        assertThat(sample.figures().get(Figure.RATE)).isPositive();
        assertThat(sample.figures().get(Figure.P99)).isPositive();
    }
}
