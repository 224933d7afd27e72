package io.leme.common.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.process.MemoryWatchdog.ThrashingDetector;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryWatchdogTest {
    private static final long FIRST_BYTES = 80 << 20;

    @ParameterizedTest
    @CsvSource({
        "1000, 950, 4, true",
        "3000, 2990, 1, true",
        "1000, 500, 4, false",
        "1000, 0, 0, false"
    })
    void thrashingIsCollectingNearlyAllTheTime(
            long tickMillis, long collectingMillis, long collections, boolean expected) {
        var detector = new ThrashingDetector();

        assertThat(
                        LongStream.rangeClosed(1, 7)
                                .anyMatch(i ->
                                        detector.isThrashing(
                                                i * tickMillis,
                                                i * collectingMillis,
                                                i * collections)))
                .isEqualTo(expected);
    }

    @Test
    void aProcessThatWasSuspendedInACollectionIsNotThrashing() {
        var detector = new ThrashingDetector();

        assertThat(detector.isThrashing(600_000, 599_000, 1)).isFalse();
        assertThat(detector.isThrashing(601_000, 599_300, 6)).isFalse();
    }

    @Test
    void theHeapShrinksOnceWhenTheLoadHasEnded() {
        var committed = new AtomicLong(FIRST_BYTES);
        var collections = new AtomicInteger();
        var shrinker =
                new HeapShrinker(
                        0.2, FIRST_BYTES, committed::get, () -> 0, collections::incrementAndGet);
        committed.set(800 << 20);

        LongStream.rangeClosed(1, 100)
                .forEach(second -> shrinker.observe(second * 1000, second * 500));
        assertThat(collections).hasValue(0);
        LongStream.rangeClosed(101, 200).forEach(second -> shrinker.observe(second * 1000, 50_000));
        assertThat(collections).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"800, 0, 1", "800, 500, 11", "120, 50, 0"})
    void inAnIdleHourALargeHeapIsCollectedAgainOnlyIfThatNeedsNoPause(
            long megabytes, long markedMegabytes, int expected) {
        var committed = new AtomicLong(FIRST_BYTES);
        var collections = new AtomicInteger();
        var shrinker =
                new HeapShrinker(
                        0.2,
                        FIRST_BYTES,
                        committed::get,
                        () -> markedMegabytes << 20,
                        collections::incrementAndGet);
        committed.set(megabytes << 20);

        LongStream.rangeClosed(1, 3600).forEach(second -> shrinker.observe(second * 1000, 0));

        assertThat(collections).hasValue(expected);
    }

    @Test
    void theHeapIsCollectedOnceMoreWhenTheOldGenerationHasFallen() {
        var committed = new AtomicLong(FIRST_BYTES);
        var marked = new AtomicLong(200 << 20);
        var collections = new AtomicInteger();
        var shrinker =
                new HeapShrinker(
                        0.2,
                        FIRST_BYTES,
                        committed::get,
                        marked::get,
                        collections::incrementAndGet);
        committed.set(300 << 20);

        LongStream.rangeClosed(1, 60).forEach(second -> shrinker.observe(second * 1000, 0));
        assertThat(collections).hasValue(1);

        marked.set(100 << 20);
        LongStream.rangeClosed(61, 120).forEach(second -> shrinker.observe(second * 1000, 0));
        assertThat(collections).hasValue(2);
    }

    @Test
    void periodicWorkOfAnIdleProcessDoesNotKeepItsHeapFromShrinking() {
        var committed = new AtomicLong(FIRST_BYTES);
        var collections = new AtomicInteger();
        var shrinker =
                new HeapShrinker(
                        0.04, FIRST_BYTES, committed::get, () -> 0, collections::incrementAndGet);
        committed.set(800 << 20);

        LongStream.rangeClosed(1, 30)
                .forEach(second -> shrinker.observe(second * 1000, second / 5 * 60));

        assertThat(collections).hasValue(1);
    }

    @Test
    void theHeapDoesNotShrinkWhenALightLoadFollowsAPause() {
        var committed = new AtomicLong(FIRST_BYTES);
        var collections = new AtomicInteger();
        var shrinker =
                new HeapShrinker(
                        0.04, FIRST_BYTES, committed::get, () -> 0, collections::incrementAndGet);
        committed.set(800 << 20);

        LongStream.rangeClosed(1, 30)
                .forEach(second -> shrinker.observe(second * 1000, Math.max(0, second - 10) * 50));

        assertThat(collections).hasValue(0);
    }

    @Test
    @Tag("process")
    void aThreadWithoutDirectMemoryEndsTheProcess() throws Exception {
        Process process =
                ChildJvm.of(
                                Exhausted.class,
                                "-XX:MaxDirectMemorySize=1m",
                                "-XX:TieredStopAtLevel=1")
                        .redirectErrorStream(true)
                        .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                .contains("leme: out of memory");
        assertThat(process.waitFor()).isEqualTo(3);
    }

    /// Would end with 0 without the watchdog.
    public static final class Exhausted {
        private Exhausted() {}

        public static void main(String[] arguments) throws InterruptedException {
            MemoryWatchdog.start();
            Thread.ofPlatform()
                    .start(() -> ByteBuffer.allocateDirect(2 << 20).put((byte) 1))
                    .join();
        }
    }
}
