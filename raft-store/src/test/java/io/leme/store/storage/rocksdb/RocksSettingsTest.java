package io.leme.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.NativeBudget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RocksSettingsTest {
    /// All sizes are in MiB.
    @ParameterizedTest
    @CsvSource({"32, 16, 4", "224, 56, 14", "1264, 256, 64", "8192, 256, 64"})
    void aSmallHeapHasASmallCacheBesideIt(long heap, long cache, long memtables) {
        assertThat(RocksSettings.besideHeapOf(heap << 20, Long.MAX_VALUE))
                .isEqualTo(new RocksSettings(cache << 20, memtables << 20, 4));
    }

    @ParameterizedTest
    @CsvSource({"0, 16", "200, 40", "1000, 200", "20000, 256"})
    void aLargeHeapDoesNotGetACacheThatThereIsNoMemoryFor(long beside, long cache) {
        long maxCacheBytes = new NativeBudget(beside << 20).rocksCacheBytes();

        assertThat(RocksSettings.besideHeapOf(2L << 30, maxCacheBytes).cacheBytes())
                .isEqualTo(cache << 20);
    }
}
