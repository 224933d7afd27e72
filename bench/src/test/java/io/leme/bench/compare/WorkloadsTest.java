package io.leme.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.bench.ShortLivedJvm;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.Sample;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs every kind of scenario with a small size, on one member of Leme in its own process.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("process")
class WorkloadsTest {
    private static final Phases SHORT = new Phases(Duration.ofMillis(50), Duration.ofMillis(200));

    /// A slow machine repeats a run with a longer measurement, up to this one.
    private static final Duration LONGEST = Duration.ofSeconds(50);

    private ClusterUnderTest leme;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, InterruptedException {
        leme =
                ClusterUnderTest.start(
                        ServerProgram.leme(ShortLivedJvm.options()), 1, Network.TLS, directory);
    }

    @AfterAll
    void stop() throws IOException {
        if (leme != null) {
            leme.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "put:1:8,RATE",
        "put-open:1:8:50,P99",
        "txn:1:8,RATE",
        "get:1:8,RATE",
        "range:1:2:250,BYTES",
        "range-stream:1:2:250,BYTES",
        "count:1:1:250,P50",
        "watch:1:2:5,P99",
        "catch-up:1:2:250,KEPT",
        "stalled-watch:1:4,READ_AFTER",
        "watchers:1:2:50,WATCHER_MEMORY",
        "keep-alive:1:9,RATE",
        "start:1:1,READY",
        "cold:1:8,LAST_RATE"
    })
    void everyKindHasItsFigureAndNoFailures(String text, Figure figure)
            throws IOException, InterruptedException {
        Sample result = runUntilFigureIsPositive(Scenario.parse(text), figure);

        assertThat(result.measurement().firstFailure()).isEmpty();
        assertThat(result.figures()).containsKey(figure);
        if (figure != Figure.WATCHER_MEMORY) {
            assertThat(result.figures().get(figure)).isPositive();
        }
    }

    /// Sends every put that is due, however late: an open loop neither exceeds its rate nor skips a
    /// put.
    @Test
    void anOpenLoopPutsAtItsRate() throws IOException, InterruptedException {
        var phases = new Phases(Duration.ofMillis(200), Duration.ofSeconds(1));
        long before = revision();

        var _ = run(Scenario.parse("put-open:1:50:50"), new Pace.OpenLoop(500, 50), phases);

        assertThat(revision() - before).as("puts of 1.2 s at 500 a second").isBetween(300L, 610L);
    }

    private long revision() {
        RangeRequest any = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        return KVGrpc.newBlockingStub(leme.connections().get(0))
                .range(any)
                .getHeader()
                .getRevision();
    }

    /// Repeats the run with longer measurements until the figure is positive.
    private Sample runUntilFigureIsPositive(Scenario scenario, Figure figure)
            throws IOException, InterruptedException {
        Pace pace = new Pace.ClosedLoop(scenario.load());
        Phases phases = SHORT;
        Sample result = run(scenario, pace, phases);
        while (!(result.figures().getOrDefault(figure, 0.0) > 0)
                && figure != Figure.WATCHER_MEMORY
                && phases.measure().compareTo(LONGEST) < 0) {
            phases = new Phases(phases.warmUp(), phases.measure().multipliedBy(4));
            result = run(scenario, pace, phases);
        }
        return result;
    }

    private Sample run(Scenario scenario, Pace pace, Phases phases)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            return Workloads.prepare(scenario, leme, closer, text -> {})
                    .on(leme, pace, phases, List.of())
                    .sample("", 1, Optional.empty());
        }
    }
}
