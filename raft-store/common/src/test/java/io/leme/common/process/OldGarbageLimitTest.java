package io.leme.common.process;

import static io.leme.common.process.OldGarbageLimit.MIN_GARBAGE_BYTES;
import static io.leme.common.process.OldGarbageLimit.RUN_FACTOR;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OldGarbageLimitTest {
    private long live = OldGarbageLimit.MIN_USED_BYTES - MIN_GARBAGE_BYTES;
    private long garbage;
    private long pauseMillis;
    private int collections;
    private final OldGarbageLimit limit =
            new OldGarbageLimit(
                    MIN_GARBAGE_BYTES,
                    () -> live + garbage,
                    () -> {
                        collections++;
                        garbage = 0;
                        return pauseMillis;
                    });

    @Test
    void aSmallHeapIsCollectedForAFixedAmountAndALargeOneForHalfOfIt() {
        garbage = MIN_GARBAGE_BYTES;
        limit.observe(0);
        assertThat(collections).isZero();

        live = 10 * MIN_GARBAGE_BYTES;
        limit.observe(0);
        garbage = live / 2;
        limit.observe(0);
        assertThat(collections).isOne();

        garbage++;
        limit.observe(0);
        assertThat(collections).isEqualTo(2);
    }

    @Test
    void aMemberIsNotPausedForLessThanASixthOfItsHeap() {
        var member =
                new OldGarbageLimit(
                        OldGarbageLimit.minGarbageOfMember(1200L << 20),
                        () -> live + garbage,
                        () -> collections++);
        garbage = 200L << 20;
        member.observe(0);
        assertThat(collections).isZero();

        garbage++;
        member.observe(0);
        assertThat(collections).isOne();
    }

    @Test
    void pausesTakeASmallPartOfTheTime() {
        pauseMillis = 100;
        garbage = 2 * MIN_GARBAGE_BYTES;
        limit.observe(0);

        garbage = 2 * MIN_GARBAGE_BYTES;
        limit.observe(RUN_FACTOR * pauseMillis);
        assertThat(collections).isOne();

        limit.observe((RUN_FACTOR + 1) * pauseMillis);
        assertThat(collections).isEqualTo(2);
    }
}
