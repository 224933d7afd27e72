package io.leme.bench.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.bench.gateway.http.BlockingResponse;
import io.leme.bench.gateway.http.HttpConnections;
import io.leme.bench.gateway.http.HttpConnector;
import io.leme.bench.gateway.http.HttpProtocol;
import io.leme.bench.report.Figure;
import io.leme.bench.report.Results;
import io.leme.bench.report.Sample;
import io.leme.fixtures.LongTests;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class GatewayRunTest {
    @TempDir private Path directory;

    @BeforeAll
    static void isLong() {
        LongTests.require();
    }

    /// Two runs share a server, because its start takes most of the time.
    @Test
    void everyScenarioIsMeasuredAndARunningServerKeepsNothing() throws Exception {
        try (ApiServer running = own().start()) {
            measureEveryScenario(new RunningServer(running.endpoint(), running.processIds()));
            measureWithoutProcesses(new RunningServer(running.endpoint(), List.of()));

            assertThat(namespaces(running)).contains("kube-system").doesNotContain("leme-bench");
            assertThat(running.liveHeapBytes()).isPositive();
        }
        assertThat(directory).as("data of ended servers").isEmptyDirectory();
    }

    private void measureEveryScenario(RunningServer server) throws Exception {
        GatewayPlan plan =
                plan(
                        GatewayScenario.parseAll(List.of("all")),
                        HttpProtocol.HTTP_1_1,
                        Optional.of(server));

        Results results = new GatewayRun(plan, text -> {}).run("a test");

        assertThat(results.problems()).isEmpty();
        assertThat(results.scenarios())
                .containsExactly("create", "memory", "get", "update", "lease", "list", "watch");
        assertThat(results.samples())
                .filteredOn(sample -> !sample.scenario().equals("memory"))
                .allSatisfy(GatewayRunTest::hasRateAndLatency);
    }

    @Test
    void aNewServerIsMeasuredFromItsStart() throws Exception {
        GatewayPlan plan =
                plan(List.of(GatewayScenario.COLD), HttpProtocol.HTTP_2, Optional.empty());

        Results results = new ColdRun(plan, text -> {}).run("a test");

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

    private void measureWithoutProcesses(RunningServer against) throws Exception {
        GatewayPlan plan =
                plan(
                        GatewayScenario.parseAll(List.of("memory", "lease", "watch")),
                        HttpProtocol.HTTP_2,
                        Optional.of(against));

        Results results = new GatewayRun(plan, text -> {}).run("a test");

        assertThat(results.problems()).isEmpty();
        assertThat(results.scenarios()).as("memory is not known").containsExactly("lease", "watch");
        assertThat(results.samples().getFirst().figures())
                .containsKeys(Figure.RATE, Figure.DRIVER_CPU)
                .doesNotContainKeys(Figure.CPU, Figure.GATEWAY_MEMORY);
    }

    private GatewayPlan.OwnServer own() {
        return new GatewayPlan.OwnServer(
                ShortLivedJvm.options(), ShortLivedJvm.options(), directory);
    }

    private static String namespaces(ApiServer server) throws Exception {
        var connector = new HttpConnector(server.endpoint(), HttpProtocol.HTTP_2);
        try (HttpConnections connections = connector.open(1, 1)) {
            var listed = new BlockingResponse();
            connections.send(0, HttpMethod.GET, "/api/v1/namespaces", listed);
            return listed.await(200);
        }
    }

    private GatewayPlan plan(
            List<GatewayScenario> scenarios,
            HttpProtocol protocol,
            Optional<RunningServer> against) {
        var cold =
                new GatewayPlan.ColdTimes(
                        Duration.ofSeconds(2), Duration.ofSeconds(1), Duration.ofSeconds(2));
        return new GatewayPlan(
                scenarios,
                against,
                own(),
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
