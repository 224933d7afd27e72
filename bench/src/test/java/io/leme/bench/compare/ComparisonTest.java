package io.leme.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.ShortLivedJvm;
import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import io.leme.fixtures.Programs;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
class ComparisonTest {
    /// Long enough for a slow machine to complete operations.
    private static final Duration MEASURE = Duration.ofSeconds(1);

    @TempDir private Path directory;

    @Test
    void measuresLemeAndTheCeilingInTurn() throws IOException, InterruptedException {
        assertMeasuredInTurn(
                List.of(
                        ServerProgram.leme(ShortLivedJvm.options()),
                        ServerProgram.ceiling(ShortLivedJvm.options())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--rounds 0", "--rate -1", "--duration 0s", "--ramp -1s", "--warm-up -1s"})
    void aWrongFlagIsRefusedBeforeAnyServerStarts(String flag) {
        CommandLine line = line(flag, directory);

        assertThatThrownBy(() -> new Comparison(line, List.of(), new ResultCollector(_ -> {})))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void measuresEtcd() throws IOException, InterruptedException {
        Programs.require("etcd");

        assertMeasuredInTurn(List.of(ServerProgram.etcd("etcd", "etcd")));
    }

    @Test
    void restPutsReachTheJsonGatewayOfAStore() throws IOException, InterruptedException {
        var leme = ServerProgram.leme(ShortLivedJvm.options());

        Results results = compare(List.of(leme), "rest-put:1:8");

        assertThat(results.problems()).isEmpty();
        assertThat(results.samples()).hasSize(2).allMatch(s -> s.measurement().failures() == 0);
    }

    @Test
    void aGatewayServesItsApplicationAndIsLeftOutWhereMembersAreDisturbed()
            throws IOException, InterruptedException {
        var gateway = ServerProgram.gateway(ShortLivedJvm.options());
        Results results = compare(List.of(gateway), "rest-put:1:8", "failover:3:8", "watch:1:2:3");

        assertThat(results.problems()).isEmpty();
        assertThat(results.scenarios()).hasSize(2).noneMatch(title -> title.contains("failover"));
        assertThat(results.samples()).hasSize(4).allMatch(s -> s.measurement().failures() == 0);
        assertThat(directory).as("data of ended servers").isEmptyDirectory();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "listens on 127.0.0.2")
    void threeMachinesHaveARoundTripBetweenThem() throws IOException, InterruptedException {
        var gateway = ServerProgram.gateway(ShortLivedJvm.options());
        Results results = compare(List.of(gateway), "open:200:20:3000", "beside:snapshots");

        assertThat(results.problems()).isEmpty();
        assertThat(results.samples())
                .hasSize(2)
                .allMatch(s -> s.measurement().failures() == 0)
                // A lower bound, which no slow machine can break.
                .allMatch(s ->
                        s.measurement().operations() == 0
                                || s.measurement().latencyMillis(0) >= 190);
        assertThat(new LatencyPlot(results).svg(Map.of("gateway", "Leme")).orElseThrow())
                .contains(">Leme<", ">20 a second, 3 KB<", ">round trip of 200 ms<");
    }

    private void assertMeasuredInTurn(List<ServerProgram> programs)
            throws IOException, InterruptedException {
        List<String> names = programs.stream().map(ServerProgram::name).toList();

        Results results = compare(programs, "put-open:1:8:50", "watch:1:2:3");

        assertThat(results.problems()).isEmpty();
        assertThat(results.samples()).allMatch(s -> s.measurement().failures() == 0);
        List<String> scenarios = results.scenarios();
        assertThat(results.servers(scenarios.get(0))).isEqualTo(names);
        assertThat(results.servers(scenarios.get(1))).doesNotContain("ceiling");
        for (String name : names) {
            assertThat(results.of(scenarios.getFirst(), name)).hasSize(2);
        }
        assertThat(results.samples())
                .allSatisfy(sample ->
                        assertThat(sample.figures())
                                .containsKeys(Figure.RATE, Figure.P99, Figure.CPU, Figure.MEMORY));
        assertThat(directory).as("data of ended servers").isEmptyDirectory();
    }

    @Test
    void aServerThatDoesNotStartIsReportedAndDoesNotStopTheComparison()
            throws IOException, InterruptedException {
        ServerProgram broken = ServerProgram.etcd("broken", "false");

        Results results = compare(List.of(broken), "put:1:8", "get:1:8");

        assertThat(results.samples()).isEmpty();
        assertThat(results.problems())
                .hasSize(2)
                .allSatisfy(problem -> assertThat(problem).contains("broken did not get ready"));
    }

    @Test
    void aClusterWhoseWarmUpFailsIsStoppedAtOnce() throws InterruptedException {
        var refusing = ServerProgram.leme(ShortLivedJvm.options()).with("--max-request-bytes=500");
        Comparison comparison = comparison(List.of(refusing), MEASURE, text -> {});

        comparison.run(
                Scenario.parseAll(List.of("closed:0:1:1000")),
                () -> assertThat(directory).isEmptyDirectory());

        assertThat(comparison.results().results("").problems().toString())
                .contains("creating the keys");
    }

    @Test
    void resultsAreReportedAfterEachScenario() throws IOException, InterruptedException {
        List<Integer> problems = new ArrayList<>();

        Comparison comparison =
                comparison(
                        List.of(ServerProgram.etcd("broken", "false")), Duration.ZERO, text -> {});

        comparison.run(
                Scenario.parseAll(List.of("put:1:8", "get:1:8")),
                () -> problems.add(comparison.results().results("").problems().size()));

        assertThat(problems).containsExactly(1, 2);
    }

    @Test
    void anInterruptedRunLeavesNoData() throws IOException, InterruptedException {
        var underLoad = new CountDownLatch(1);
        Comparison comparison =
                comparison(
                        List.of(ServerProgram.leme(ShortLivedJvm.options())),
                        Duration.ofMinutes(5),
                        text -> {
                            if (text.contains("warm-up")) {
                                underLoad.countDown();
                            }
                        });
        Thread run =
                Thread.ofPlatform()
                        .start(() ->
                                assertThatThrownBy(() ->
                                                comparison.run(
                                                        List.of(Scenario.parse("put:1:8")),
                                                        () -> {}))
                                        .isInstanceOf(InterruptedException.class));
        underLoad.await();

        run.interrupt();

        run.join();
        assertThat(directory).isEmptyDirectory();
    }

    /// Repeats the comparison with a longer warm-up if a slow machine had no put rate after a short
    /// one.
    private Results compare(List<ServerProgram> programs, String... scenarios)
            throws IOException, InterruptedException {
        Duration warmUp = Duration.ofMillis(600);
        Results results = compare(programs, warmUp, scenarios);
        while (results.problems().toString().contains("the warm-up measured no rate")
                && warmUp.compareTo(Duration.ofSeconds(30)) < 0) {
            warmUp = warmUp.multipliedBy(4);
            results = compare(programs, warmUp, scenarios);
        }
        return results;
    }

    private Results compare(List<ServerProgram> programs, Duration warmUp, String... scenarios)
            throws IOException, InterruptedException {
        Comparison comparison = comparison(programs, warmUp, text -> {});
        comparison.run(Scenario.parseAll(List.of(scenarios)), () -> {});
        return comparison.results().results("a test");
    }

    private Comparison comparison(
            List<ServerProgram> programs, Duration warmUp, Consumer<String> progress) {
        String flags =
                "--rounds 2 --ramp 50ms --duration %dms --warm-up %dms"
                        .formatted(MEASURE.toMillis(), warmUp.toMillis());
        return new Comparison(line(flags, directory), programs, new ResultCollector(progress));
    }

    static CommandLine line(String flags, Path directory) {
        String words = "compare --warm-up-of none=0 %s --temp-dir %s".formatted(flags, directory);
        return CommandLine.parse(BenchCommands.BENCH, List.of(words.split(" "))).check();
    }
}
