package io.leme.gateway.keys.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.space.LeaseRotation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseIdsTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 1, 123_456_789, LeaseIds.ORDERED - 1})
    void theRotationIsReversibleAndKeepsSignAndOrder(long offset) {
        List<Long> ordered = List.of(1 - LeaseIds.ORDERED, -2L, -1L, 1L, 2L, LeaseIds.ORDERED - 1);
        List<Long> extreme =
                List.of(
                        Long.MIN_VALUE,
                        Long.MIN_VALUE + 1,
                        Long.MAX_VALUE - offset,
                        Long.MAX_VALUE);

        assertThat(ordered.stream().map(id -> LeaseRotation.rotate(id, offset)).toList())
                .isSorted();
        assertThat(Stream.concat(ordered.stream(), extreme.stream()))
                .allSatisfy(id -> {
                    long stored = LeaseRotation.rotate(id, offset);
                    assertThat(Long.signum(stored)).isEqualTo(Long.signum(id));
                    assertThat(LeaseRotation.rotate(stored, -offset)).isEqualTo(id);
                });
    }
}
