package io.leme.bench.growth;

import static io.leme.bench.growth.GrowthRow.Scaling.BYSTANDERS;
import static io.leme.bench.growth.GrowthRow.Scaling.WORK;
import static io.leme.bench.growth.TimedOperation.checkCount;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.testbed.cluster.Startup;
import io.leme.testbed.load.Phases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The fake servers compute their times from the size, so nothing is measured.
class GrowthRunTest {
    private final GrowthRun run =
            new GrowthRun(new Phases(Duration.ZERO, Duration.ofNanos(1)), 5, _ -> {});

    @ParameterizedTest
    @CsvSource({"BYSTANDERS,15,true", "BYSTANDERS,16,false", "WORK,120,true", "WORK,121,false"})
    void aRowPassesUpToItsBound(GrowthRow.Scaling scaling, int millis, boolean passes)
            throws InterruptedException {
        measure(scaling, size -> size == 1 ? 10 : millis);

        assertThat(run.passed()).isEqualTo(passes);
        assertThat(run.text())
                .containsPattern("10.0 +" + millis + ".*" + (passes ? "ok" : "EXCEEDED"));
    }

    @Test
    void theWarmUpAndAMinorityOfSlowTurnsDoNotCount() throws InterruptedException {
        var turns = new AtomicInteger();

        measure(BYSTANDERS, size -> size == 10 && turns.incrementAndGet() <= 3 ? 1000 : 1);

        assertThat(run.passed()).isTrue();
    }

    @Test
    void aWrongAnswerFailsTheRunAndLaterRowsAreStillMeasured() throws InterruptedException {
        var turns = new AtomicInteger();

        measure(
                WORK,
                size -> {
                    checkCount("keys", size == 10 && turns.incrementAndGet() == 4 ? 2 : 1, 1);
                    return 1;
                });
        measure(WORK, size -> size);

        assertThat(run.passed()).isFalse();
        assertThat(run.text()).containsSubsequence("FAILED", "ok", "2 keys instead of 1");
    }

    @Test
    void aPeerMayExceedTheBound() throws InterruptedException {
        measure(BYSTANDERS, _ -> 1, size -> size);

        assertThat(run.passed()).isTrue();
        assertThat(run.text()).containsSubsequence("ok", "EXCEEDED");
    }

    @Test
    void aServerWithAFixedAddressStopsBeforeTheNextStarts() throws InterruptedException {
        List<String> events = new ArrayList<>();
        Startup<IntUnaryOperator> startup =
                closer -> {
                    events.add("start");
                    closer.add("server", () -> events.add("stop"));
                    return size -> size;
                };

        run.measure(rows(WORK), List.of(new GrowthRun.Contender<>("peer", true, startup)));

        assertThat(events).containsExactly("start", "stop", "start", "stop");
        assertThat(run.text()).containsPattern("1.00 +10.0 +10.0 +12.0 +ok");
    }

    private void measure(GrowthRow.Scaling scaling, IntUnaryOperator... servers)
            throws InterruptedException {
        run.measure(
                rows(scaling),
                Stream.of(servers)
                        .map(each ->
                                new GrowthRun.Contender<IntUnaryOperator>(
                                        "server", false, _ -> each))
                        .toList());
    }

    private static List<GrowthRow<IntUnaryOperator>> rows(GrowthRow.Scaling scaling) {
        return List.of(
                new GrowthRow<>(
                        "row",
                        scaling,
                        1,
                        "keys",
                        (server, size) -> () -> 1_000_000L * server.applyAsInt(size)));
    }
}
