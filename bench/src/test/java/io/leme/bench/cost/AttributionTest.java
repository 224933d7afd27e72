package io.leme.bench.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AttributionTest {
    private final Map<Cause, Long> ran = new EnumMap<>(Cause.class);
    private final SlowPuts puts =
            new SlowPuts(
                    cause -> ran.getOrDefault(cause, 0L),
                    () -> ran.getOrDefault(Cause.NEW_SEGMENT, 0L));

    @Test
    void theSlowestPercentIsAttributedToWhatRanLongest() {
        for (int i = 0; i < 297; i++) {
            put(10, Map.of(Cause.COMPILER, 10L));
        }
        put(100, Map.of(Cause.COLLECTION, 60L, Cause.COMPILER, 30L));
        put(100, Map.of(Cause.NEW_SEGMENT, 1L));
        put(100, Map.of(Cause.FLUSH, 5L));

        assertThat(Stream.of(Cause.values()).filter(cause -> puts.slowest(cause) == 1))
                .containsExactly(Cause.COLLECTION, Cause.NEW_SEGMENT, Cause.OTHER);
    }

    @Test
    void aFullCollectionIsNeitherAYoungPauseNorAPromotion() {
        String log =
                """
                GC(1) Tenured: 100K(900K)->130K(900K)
                GC(1) Pause Young (Allocation Failure) 88M->53M(109M) 5.658ms
                GC(2) Tenured: 130K(900K)->50K(900K)
                GC(2) Pause Full (System.gc()) 54M->47M(109M) 122.053ms
                """;

        assertThat(CollectorLog.parse(log)).isEqualTo(new CollectorLog(List.of(5.658), 30 << 10));
    }

    private void put(long nanos, Map<Cause, Long> meanwhile) {
        puts.record(() -> {
            meanwhile.forEach((cause, more) -> ran.merge(cause, more, Long::sum));
            return nanos;
        });
    }
}
