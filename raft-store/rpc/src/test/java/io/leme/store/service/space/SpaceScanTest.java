package io.leme.store.service.space;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.top.KeyGrouping;
import io.leme.common.top.SpaceUsage;
import io.leme.common.top.SpaceUsage.Size;
import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.ReadView;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpaceScanTest {
    private static final KeyGrouping ALL = new KeyGrouping("", 1);

    /// One row a step.
    private static final SpaceScan.Limits SMALL_STEPS = new SpaceScan.Limits(1, 1 << 30, 1000, 2);

    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final List<Duration> rests = new ArrayList<>();
    @AutoClose private StateUnderTest state;
    private long nanos;
    private long stepNanos = 1_000_000;
    private boolean overloaded;

    @BeforeEach
    void open(@TempDir Path root) {
        state = new StateUnderTest(root, BackendKind.HEAP.factory());
        state.useStamps();
    }

    @Test
    void presentKeysAndTheirHistoryAreSummedByPrefix() {
        state.apply(put("/a/1", "12"), put("/a/1", "123456"), put("/a/2", "x".repeat(5000)));
        state.apply(put("/b/1", "1"), put("/b/2", "1"));
        state.apply(new DeleteRange(KeyInterval.ofPrefix(Bytes.utf8("/b/")), false));

        SpaceUsage usage = scan(ALL, SMALL_STEPS);

        assertThat(usage.prefixes())
                .isEqualTo(Map.of("/a/", new Size(2, 5014, 5020), "/b/", new Size(0, 0, 18)));
        assertThat(usage.summary()).contains(new SpaceUsage.Summary(new Size(2, 5014, 5038), 0));
        assertThat(usage.complete()).isTrue();
        assertThat(usage.sampled()).isFalse();
        assertThat(scan(new KeyGrouping("/a/", 1), SMALL_STEPS).prefixes())
                .containsOnlyKeys("/a/1", "/a/2");
    }

    @Test
    void compactedHistoryIsLeftOut() {
        state.apply(put("/a/1", "1"), put("/a/1", "2"), put("/a/1", "3"), new Compact(3));

        assertThat(scan(ALL, SMALL_STEPS).prefixes()).isEqualTo(Map.of("/a/", new Size(1, 5, 5)));
    }

    @Test
    void aLongHistoryIsEstimatedFromRunsOfRevisions() {
        IntStream.range(0, 100).forEach(i -> state.apply(put(i < 60 ? "/a/1" : "/b/1", "123456")));

        SpaceUsage usage = scan(ALL, new SpaceScan.Limits(1 << 20, 1 << 30, 10, 2));

        assertThat(usage.sampled()).isTrue();
        assertThat(usage.prefixes())
                .isEqualTo(Map.of("/a/", new Size(1, 10, 600), "/b/", new Size(1, 10, 400)));
    }

    @Test
    void aScanThatReachesItsLimitSaysSo() {
        state.apply(put("/a/1", "1"), put("/b/1", "1"), put("/c/1", "1"));

        SpaceUsage usage = scan(ALL, new SpaceScan.Limits(1, 2000, 1000, 2));

        assertThat(usage.complete()).isFalse();
        assertThat(usage.prefixes()).containsOnlyKeys("/a/", "/b/");
    }

    @Test
    void aResultIsKeptUntilItIsOldAndNoReaderWaitsForAScan() {
        SpaceScans scans = scans();
        state.apply(put("/a/1", "1"));
        assertThat(scans.read(ALL)).isEmpty();
        runSteps();
        assertThat(rests).last().isEqualTo(Duration.ofMillis(2));

        state.apply(put("/b/1", "1"));
        assertThat(scans.read(ALL).orElseThrow().prefixes()).containsOnlyKeys("/a/");
        assertThat(steps).isEmpty();

        nanos += Duration.ofSeconds(11).toNanos();
        assertThat(scans.read(ALL).orElseThrow().prefixes()).containsOnlyKeys("/a/");
        runSteps();
        assertThat(scans.read(ALL).orElseThrow().prefixes()).containsOnlyKeys("/a/", "/b/");
        assertThat(rests).last().isEqualTo(Duration.ofMillis(9));

        nanos += Duration.ofMinutes(3).toNanos();
        assertThat(scans.read(ALL)).as("what nobody has read is forgotten").isEmpty();
    }

    @Test
    void aCostlyScanIsRepeatedSeldom() {
        SpaceScans scans = scans();
        stepNanos = Duration.ofSeconds(1).toNanos();
        scans.read(ALL);
        runSteps();

        nanos += Duration.ofSeconds(100).toNanos();
        scans.read(ALL);
        assertThat(steps).isEmpty();

        nanos += Duration.ofSeconds(11).toNanos();
        scans.read(ALL);
        assertThat(steps).hasSize(1);
    }

    @Test
    void afterASmallChangeAScanWaitsTenTimesAsLong() {
        SpaceScans scans = afterAScanOf100Millis();
        state.applyAt(1, CommandAuthor.NONE, put("/b/1", "1"));

        assertThat(readAfter(scans, 21)).containsOnlyKeys("/a/");
        assertThat(readAfter(scans, 70)).containsOnlyKeys("/a/");
        assertThat(readAfter(scans, 11)).containsOnlyKeys("/a/", "/b/");
    }

    @Test
    void growthByATenthIsShownWithoutThatWait() {
        SpaceScans scans = afterAScanOf100Millis();
        state.applyAt(1, CommandAuthor.NONE, put("/b/1", "x".repeat(600)));
        assertThat(readAfter(scans, 21)).containsOnlyKeys("/a/");

        state.applyAt(1, CommandAuthor.NONE, put("/b/2", "x".repeat(600)));
        assertThat(readAfter(scans, 11)).containsOnlyKeys("/a/", "/b/");
    }

    @Test
    void aCompactionIsShownWithoutThatWait() {
        SpaceScans scans = afterAScanOf100Millis();
        state.applyAt(1, CommandAuthor.NONE, new Compact(2));

        assertThat(readAfter(scans, 21)).isEqualTo(Map.of("/a/", new Size(1, 5004, 0)));
    }

    @Test
    void aScanThatWasRefusedBeginsAgainLater() {
        SpaceScans scans = scans();
        overloaded = true;
        assertThat(scans.read(ALL)).isEmpty();

        overloaded = false;
        nanos += Duration.ofSeconds(11).toNanos();
        scans.read(ALL);
        runSteps();

        assertThat(scans.read(ALL)).isPresent();
    }

    /// The scan has two steps, and finds 10 KB.
    private SpaceScans afterAScanOf100Millis() {
        state.applyAt(1, CommandAuthor.NONE, put("/a/1", "x".repeat(5000)));
        stepNanos = Duration.ofMillis(50).toNanos();
        SpaceScans scans = scans();
        scans.read(ALL);
        runSteps();
        return scans;
    }

    private Map<String, Size> readAfter(SpaceScans scans, int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        scans.read(ALL);
        runSteps();
        return scans.read(ALL).orElseThrow().prefixes();
    }

    private SpaceScans scans() {
        return new SpaceScans(
                () -> {
                    nanos += stepNanos;
                    return state.applier().open();
                },
                (rest, step) -> {
                    rests.add(rest);
                    return overloaded
                            ? StoreError.TOO_MANY_REQUESTS.failedFuture()
                            : CompletableFuture.runAsync(step, steps::add);
                },
                () -> nanos,
                InstantSource.fixed(Instant.EPOCH));
    }

    private void runSteps() {
        while (!steps.isEmpty()) {
            steps.remove().run();
        }
    }

    private SpaceUsage scan(KeyGrouping grouping, SpaceScan.Limits limits) {
        try (ReadView view = state.applier().open()) {
            var scan = new SpaceScan(grouping, view, limits);
            while (!scan.isDone()) {
                scan.step(view.rows());
            }
            return scan.usage(Instant.EPOCH);
        }
    }
}
