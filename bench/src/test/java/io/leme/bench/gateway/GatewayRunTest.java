package io.leme.bench.gateway;

import static io.leme.testbed.http.HttpProtocol.HTTP_2;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ExternalApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.Sample;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("benchmark")
class GatewayRunTest {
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
            assertThat(running.liveHeapBytes()).isPositive();
        }
        assertThat(directory).as("data of ended servers").isEmptyDirectory();
    }

    private void measureEveryScenario(ServerSource server) throws Exception {
        GatewayPlan plan =
                plan(GatewayScenario.parseAll(List.of("all")), HttpProtocol.HTTP_1_1, server);

        Results results = new GatewayRun(plan, new ResultCollector(_ -> {})).run("a test");

        assertThat(results.problems()).isEmpty();
        assertThat(results.scenarios())
                .containsExactly("create", "memory", "get", "update", "lease", "list", "watch");
        assertThat(results.samples())
                .filteredOn(sample -> !sample.scenario().equals("memory"))
                .allSatisfy(GatewayRunTest::hasRateAndLatency);
    }

    @Test
    void aNewServerIsMeasuredFromItsStart() throws Exception {
        GatewayPlan plan = plan(List.of(GatewayScenario.COLD), HttpProtocol.HTTP_2, own());

        Results results =
                new ColdRun(plan, new ResultCollector(_ -> {}))
                        .run(plan.servers().getFirst(), "a test");

        assertThat(results.problems()).isEmpty();
        assertThat(results.scenarios())
                .containsExactly(
                        "start",
                        "create, 0-1 s",
                        "get, 1-2 s",
                        "lease, 2-3 s",
                        "mixed, 3-5 s",
                        "create, 5-6 s",
                        "get, 6-7 s",
                        "lease, 7-8 s");
        Sample start = results.samples().getFirst();
        assertThat(start.figures()).containsOnlyKeys(Figure.READY, Figure.READY_CPU);
        assertThat(results.samples().subList(1, results.samples().size()))
                .as("a loaded machine may answer nothing in some second")
                .allSatisfy(
                        each -> assertThat(each.figures()).containsKeys(Figure.RATE, Figure.P99))
                .anySatisfy(GatewayRunTest::hasRateAndLatency);
        assertThat(directory).as("data of ended servers").isEmptyDirectory();
    }

    private void measureWithoutProcesses(ServerSource against) throws Exception {
        GatewayPlan plan =
                plan(
                        GatewayScenario.parseAll(List.of("memory", "lease", "watch")),
                        HttpProtocol.HTTP_2,
                        against);

        Results results = new GatewayRun(plan, new ResultCollector(_ -> {})).run("a test");

        assertThat(results.problems()).isEmpty();
        assertThat(results.scenarios()).as("memory is not known").containsExactly("lease", "watch");
        assertThat(results.samples().getFirst().figures())
                .containsKeys(Figure.RATE, Figure.DRIVER_CPU)
                .doesNotContainKeys(Figure.CPU, Figure.GATEWAY_MEMORY);
    }

    private void measureWrites(ServerSource server) throws Exception {
        var plan =
                new GatewayPlan(
                        GatewayScenario.parseAll(List.of("first-large", "patch", "apply")),
                        List.of(server),
                        directory,
                        new GatewayPlan.Client(HttpProtocol.HTTP_2, 2, 1),
                        new GatewayPlan.Sizes(1, 1, 1),
                        new GatewayPlan.Times(
                                2,
                                Duration.ZERO,
                                Duration.ZERO,
                                Duration.ofMillis(100),
                                GatewayPlan.ColdTimes.DEFAULT));
        var sizes = new WriteSizes(1, 5, ReplicaSetPods.LARGE_BYTES, 2, 3);

        Results first =
                new FirstCreatesRun(plan, sizes, Duration.ZERO, new ResultCollector(_ -> {}))
                        .run("a test");
        Results large = new LargeObjectRun(plan, sizes, new ResultCollector(_ -> {})).run("a test");

        assertThat(first.problems()).isEmpty();
        assertThat(first.samples())
                .as("a running server is new once")
                .map(each -> each.measurement().operations())
                .containsExactly(5L);
        assertThat(large.problems()).isEmpty();
        assertThat(large.samples())
                .map(Sample::scenario)
                .containsExactly("patch", "patch", "apply", "apply");
        assertThat(large.samples().getFirst().figures())
                .containsEntry(Figure.ENDED_WATCHES, 0.0)
                .containsKeys(Figure.CPU, Figure.TOTAL_MEMORY);
    }

    private ServerSource own() {
        return new ServerSource.Gateway(
                directory, ShortLivedJvm.options(), ServerProgram.leme(ShortLivedJvm.options()));
    }

    private static String get(ApiServer server, String path) throws Exception {
        try (HttpConnections connections =
                new HttpConnector(server.endpoint(), HTTP_2).open(1, 1)) {
            return connections.call(OutgoingRequest.get(path)).await(200);
        }
    }

    private GatewayPlan plan(
            List<GatewayScenario> scenarios, HttpProtocol protocol, ServerSource server) {
        var cold =
                new GatewayPlan.ColdTimes(
                        Duration.ofSeconds(2), Duration.ofSeconds(1), Duration.ofSeconds(2));
        return new GatewayPlan(
                scenarios,
                List.of(server),
                directory,
                new GatewayPlan.Client(protocol, 2, 1),
                new GatewayPlan.Sizes(20, 3, 20),
                new GatewayPlan.Times(
                        1, Duration.ZERO, Duration.ofMillis(50), Duration.ofMillis(1500), cold));
    }

    private static void hasRateAndLatency(Sample sample) {
        assertThat(sample.figures().get(Figure.RATE)).isPositive();
        assertThat(sample.figures().get(Figure.P99)).isPositive();
    }
}
