package io.leme.common.top;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrafficMeterTest {
    private static final KeyGrouping ALL = new KeyGrouping("", 1);
    private static final ClientName ANN = new ClientName("ann", "", "", "");
    private static final ClientName BOB = new ClientName("bob", "", "", "");

    private final Random random = new Random(1);
    private long nanos = -1234;
    private final TrafficMeter meter = new TrafficMeter(() -> nanos, () -> random);
    private int samples;

    @Test
    void itCountsOnlyWhileSomebodyReads() {
        assertThat(meter.isCounting()).isFalse();
        assertThat(writes(ALL)).isEqualTo(Ranking.NONE);
        assertThat(meter.isCounting()).isTrue();

        pass(126);
        write("/a/x", ANN, 1);

        assertThat(meter.isCounting()).isFalse();
    }

    @Test
    void ratesCoverTheLastFiveToTenSeconds() {
        writes(ALL);
        write("/a/x", ANN, 8);
        pass(2);
        assertThat(writes(ALL).prefixes()).isEqualTo(Map.of("/a/", new Amount(4, 400)));

        pass(6);
        write("/b/x", BOB, 16);
        assertThat(writes(ALL).clients())
                .isEqualTo(Map.of(ANN, new Amount(1, 100), BOB, new Amount(2, 200)));

        pass(5);
        assertThat(writes(ALL).prefixes()).isEqualTo(Map.of("/b/", new Amount(2, 200)));

        pass(11);
        assertThat(writes(ALL).prefixes()).isEmpty();
    }

    @Test
    void heavyTrafficIsEstimatedFromFewSamples() {
        writes(ALL);
        for (int i = 0; i < 50_000; i++) {
            write("/a/x", ANN, 3);
            write("/b/x", BOB, 1);
        }
        pass(1);

        Ranking ranking = writes(ALL);
        assertThat(samples).isLessThan(5000);
        assertThat(ranking.summary().orElseThrow().sampled()).isTrue();
        assertThat(ranking.prefixes().getOrDefault("/a/", Amount.ZERO).count())
                .isCloseTo(150_000, withinPercentage(10));
        assertThat(ranking.clients().getOrDefault(BOB, Amount.ZERO).count())
                .isCloseTo(50_000, withinPercentage(15));
        assertThat(meter.sample(TrafficKind.WRITES, 1 << 20)).isOne();
    }

    @Test
    void aFifthGroupingReplacesTheOneThatWasReadLongestAgo() {
        IntStream.of(1, 2, 3, 4, 1, 5).forEach(depth -> writes(new KeyGrouping("", depth)));
        write("/a/b/c", ANN, 1);
        pass(1);

        assertThat(writes(ALL).prefixes()).containsOnlyKeys("/a/");
        assertThat(writes(new KeyGrouping("", 2)).prefixes()).isEmpty();
    }

    @Test
    void aRestrictedRankingIsTheSameWhateverHappensElsewhere() {
        writes(ALL);
        write("/a/x", ANN, 2);
        pass(1);
        Ranking before = writes(ALL).restrictedTo("/a/"::equals);

        write("/b/x", ANN, 5);
        write("/b/x", BOB, 5);

        assertThat(writes(ALL).restrictedTo("/a/"::equals)).isEqualTo(before);
        assertThat(before.clients()).isEqualTo(Map.of(ANN, new Amount(2, 200)));
        assertThat(before.summary()).isEmpty();
    }

    @Test
    void rowsAreSortedByCountOrByBytes() {
        Map<String, Amount> rows =
                Map.of(
                        "many",
                        new Amount(9, 9),
                        "large",
                        new Amount(2, 99),
                        "rest",
                        new Amount(1, 1));

        assertThat(new RowLimit(2, false).heaviest(rows, each -> each).keySet())
                .containsExactly("many", "large");
        assertThat(new RowLimit(2, true).heaviest(rows, each -> each).keySet())
                .containsExactly("large", "many");
    }

    private void write(String key, ClientName client, int times) {
        for (int i = 0; i < times; i++) {
            int weight = meter.sample(TrafficKind.WRITES, 100);
            if (weight > 0) {
                samples++;
                meter.add(TrafficKind.WRITES, key, client, weight, 100);
            }
        }
    }

    private Ranking writes(KeyGrouping grouping) {
        return meter.read(grouping).ranking(TrafficKind.WRITES);
    }

    private void pass(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
    }
}
