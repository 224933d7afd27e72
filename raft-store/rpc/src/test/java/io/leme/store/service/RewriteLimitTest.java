package io.leme.store.service;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.ManualTicker;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.error.StoreError;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RewriteLimitTest {
    private static final long MIB = 1 << 20;

    private final ManualTicker ticker = new ManualTicker();
    private long usedBytes;

    @Test
    void aSpacePutsSixteenTimesItsLimitInTenMinutes() {
        var limit = new RewriteLimit(-1, () -> usedBytes, ticker);
        LimitedSpace space = space("a", 1000 * MIB);

        limit.take(space, 16_000 * MIB);
        assertRefused(limit, space, 1, StoreError.TOO_MANY_REWRITES);
        limit.take(space("small", 1), 4096 * MIB);
        assertRefused(limit, space("small", 1), 1, StoreError.TOO_MANY_REWRITES);

        ticker.advance(Duration.ofMinutes(5));
        limit.measure();
        limit.take(space, 8000 * MIB);
        assertRefused(limit, space, 1, StoreError.TOO_MANY_REWRITES);
        limit.giveBack(space, MIB);
        limit.take(space, MIB);
    }

    @Test
    void spacesTogetherLeaveAnEighthOfTheQuota() {
        var limit = new RewriteLimit(800 * MIB, () -> usedBytes, ticker);
        assertRefused(limit, space("a", Long.MAX_VALUE), 201 * MIB, StoreError.TOO_MANY_REWRITES);

        usedBytes = 550 * MIB;
        limit.measure();
        limit.take(space("a", 1), 50 * MIB);
        limit.giveBack(space("a", 1), 30 * MIB);
        assertRefused(limit, space("a", 1), 1, StoreError.NO_ROOM_FOR_SPACES);
        assertRefused(limit, space("b", 1), 21 * MIB, StoreError.NO_ROOM_FOR_SPACES);
        limit.take(space("b", 1), 20 * MIB);

        usedBytes = 690 * MIB;
        limit.measure();
        assertRefused(limit, space("c", 1), MIB, StoreError.NO_ROOM_FOR_SPACES);
        limit.take(space("c", 1), MIB / 2);

        usedBytes = 700 * MIB;
        limit.measure();
        assertRefused(limit, space("c", 1), 1, StoreError.NO_ROOM_FOR_SPACES);
    }

    private static void assertRefused(
            RewriteLimit limit, LimitedSpace space, long bytes, StoreError error) {
        assertThatThrownBy(() -> limit.take(space, bytes)).hasMessage(error.text());
    }

    private static LimitedSpace space(String prefix, long bytes) {
        return new LimitedSpace(Bytes.utf8(prefix), new SpaceAmounts(1, bytes, 1));
    }
}
