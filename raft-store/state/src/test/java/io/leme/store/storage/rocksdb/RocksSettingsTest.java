package io.leme.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.NativeBudget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RocksSettingsTest {
    /// All sizes are in MiB.
    @ParameterizedTest
    @CsvSource({
        "32, 1, 16, 4, 4",
        "224, 2, 56, 14, 4",
        "1264, 8, 256, 64, 4",
        "2560, 16, 512, 128, 8",
        "10240, 64, 2048, 256, 16"
    })
    void sizesFollowTheHeapAndTheProcessors(
            long heap, int processors, long cache, long memtables, int jobs) {
        assertThat(RocksSettings.besideHeapOf(heap << 20, Long.MAX_VALUE, processors))
                .isEqualTo(
                        new RocksSettings(
                                cache << 20, memtables << 20, jobs, RocksSettings.ALL_FILES));
    }

    @ParameterizedTest
    @CsvSource({"0, 16", "200, 40", "1000, 200", "20000, 256"})
    void aLargeHeapDoesNotGetACacheThatThereIsNoMemoryFor(long beside, long cache) {
        long maxCacheBytes = new NativeBudget(beside << 20).rocksCacheBytes();

        assertThat(RocksSettings.besideHeapOf(1280L << 20, maxCacheBytes, 2).cacheBytes())
                .isEqualTo(cache << 20);
    }
}
