package io.leme.store.cli;

import static io.leme.store.cli.HeapGrower.INTERVAL_MILLIS;
import static io.leme.store.cli.HeapGrower.MIN_PROMOTED_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapGrowerTest {
    private long live = 1 << 20;
    private long garbage;
    private int collections;
    private final HeapGrower grower =
            new HeapGrower(
                    () -> live + garbage,
                    () -> {
                        collections++;
                        garbage = 0;
                    });

    @Test
    void muchPromotionLeadsToOneCollectionInEachInterval() {
        garbage = MIN_PROMOTED_BYTES;
        grower.observe(0);
        assertThat(collections).isZero();

        garbage++;
        grower.observe(0);
        garbage = 2 * MIN_PROMOTED_BYTES;
        grower.observe(INTERVAL_MILLIS - 1);
        assertThat(collections).isEqualTo(1);

        grower.observe(INTERVAL_MILLIS);
        assertThat(collections).isEqualTo(2);
    }

    @Test
    void aLargeHeapIsCollectedOnlyWhenItHasDoubled() {
        live = 10 * MIN_PROMOTED_BYTES;
        grower.observe(0);

        garbage = live;
        grower.observe(INTERVAL_MILLIS);
        assertThat(collections).isEqualTo(1);

        garbage++;
        grower.observe(INTERVAL_MILLIS);
        assertThat(collections).isEqualTo(2);
    }
}
