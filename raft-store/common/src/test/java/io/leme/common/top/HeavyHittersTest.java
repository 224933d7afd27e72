package io.leme.common.top;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeavyHittersTest {
    @Test
    void amountsAreExactWhileAllItemsFit() {
        var sketch = new HeavyHitters<String>(2);
        sketch.add("a", 1, 10);
        sketch.add("b", 2, 5);
        sketch.add("a", 3, 1);

        assertThat(sketch.amounts())
                .isEqualTo(Map.of("a", new Amount(4, 11), "b", new Amount(2, 5)));
        assertThat(sketch.error()).isEqualTo(Amount.ZERO);
    }

    @Test
    void noAmountIsTooHighAndNoneLacksMoreThanTheError() {
        var sketch = new HeavyHitters<Integer>(32);
        Map<Integer, Amount> exact = new HashMap<>();
        var random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            int item = (int) Math.pow(5000, random.nextDouble());
            int bytes = random.nextInt(3000);
            sketch.add(item, 1, bytes);
            exact.merge(item, new Amount(1, bytes), Amount::plus);
        }

        Map<Integer, Amount> kept = sketch.amounts();
        Amount error = sketch.error();
        assertThat(kept).hasSize(32);
        assertThat(error.bytes()).isBetween(1.0, (20_000 * 1024 + sketch.total().bytes()) / 32);
        exact.forEach((item, truth) -> {
            Amount found = kept.getOrDefault(item, Amount.ZERO);
            assertThat(truth.count() - found.count()).isBetween(0.0, error.count());
            assertThat(truth.bytes() - found.bytes()).isBetween(0.0, error.bytes());
        });
    }

    @Test
    void oneLargeOccurrenceOutlastsManySmallOnes() {
        var sketch = new HeavyHitters<String>(8);
        sketch.add("large", 1, 1 << 20);
        IntStream.range(0, 2000).forEach(i -> sketch.add("small " + i, 1, 10));

        assertThat(sketch.amounts()).containsEntry("large", new Amount(1, 1 << 20));
    }
}
