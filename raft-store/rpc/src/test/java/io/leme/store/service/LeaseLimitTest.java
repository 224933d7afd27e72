package io.leme.store.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.fairness.Flow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaseLimitTest {
    private int current;
    private long leases;
    private final LeaseLimit limit = new LeaseLimit(256, _ -> () -> new Flow("host", current));

    @Test
    void aConnectionGetsTheLimitAndHalfOfTheFreeReserve() {
        assertThat(IntStream.of(1, 1, 2, 3, 4, 5, 6).mapToObj(this::grantAll))
                .containsExactly(256L + 8, 0L, 4L, 2L, 1L, 1L, 0L);
    }

    @Test
    void grantsAreForgottenBelowTheLimit() {
        assertThat(grantAll(1)).isEqualTo(256 + 8);

        leases = 255;

        assertThat(grantAll(1)).isEqualTo(1 + 8);
    }

    @Test
    void aConnectionThatKeepsAskingIsRememberedAmongManyOthers() {
        long held = grantAll(1);
        for (int other = 2; other < 2000; other++) {
            assertThat(grantAll(other)).isEqualTo(4);
            leases = held;
            assertThat(grantAll(1)).isZero();
        }
        assertThat(grantAll(2)).as("an idle one is forgotten").isEqualTo(4);
    }

    private long grantAll(int connection) {
        current = connection;
        long before = leases;
        while (leases < 1000 && limit.tryAdmit(leases)) {
            leases++;
        }
        return leases - before;
    }
}
