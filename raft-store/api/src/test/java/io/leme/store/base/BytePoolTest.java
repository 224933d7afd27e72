package io.leme.store.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BytePoolTest {
    private final BytePool pool = new BytePool(16L * BytePool.SMALL_BYTES);

    @Test
    void aReservationAboveTheLimitLeavesTheReserveToSmallOnes() {
        BytePool.Claim huge = pool.newShare().newClaim();
        assertThat(huge.tryGrow(3 * pool.limitBytes())).isTrue();
        assertThat(fillWithSmallReservations()).isEqualTo(4);

        huge.close();
        assertThat(fillWithSmallReservations()).isEqualTo(16);
    }

    private int fillWithSmallReservations() {
        int count = 0;
        while (pool.newShare().newClaim().tryGrow(BytePool.SMALL_BYTES)) {
            count++;
        }
        return count;
    }
}
