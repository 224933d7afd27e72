package io.leme.store.mvcc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LatestVersionCacheTest {
    private static final Bytes KEY = Bytes.utf8("key");
    private static final Bytes SMALL = Bytes.wrap(new byte[LatestVersionCache.MAX_SMALL_ROW_BYTES]);
    private static final Bytes LARGE = Bytes.wrap(new byte[SMALL.length() + 1]);

    private final LatestVersionCache cache = new LatestVersionCache(4 << 20);

    @Test
    void aLargeRowThatIsWrittenLeavesNoOlderOneBehind() {
        cache.put(KEY, SMALL);
        assertThat(cache.contains(KEY, false)).isTrue();
        cache.put(KEY, LARGE);
        assertThat(cache.contains(KEY, false)).isFalse();

        cache.loaded(KEY, LARGE);
        for (Bytes value : List.of(LARGE, LARGE.successor(), KEY)) {
            var next = new StoredVersion(2, 0, 1, 2, 0, value);
            cache.put(KEY, next.toRow());
            assertThat(cache.get(KEY, null)).isEqualTo(next);
        }
    }

    @Test
    void theLargerCacheBesideAGatewayTakesItsMemoryFromThePort() {
        for (long bytes = 16 << 20; bytes < 4L << 30; bytes += bytes / 2) {
            assertThat(cacheAndPort(new StoreBudget(bytes, true)))
                    .isEqualTo(cacheAndPort(new StoreBudget(bytes, false)));
        }
    }

    private static long cacheAndPort(StoreBudget budget) {
        return budget.latestVersionBytes() + budget.connectionBytes() + budget.streamBytes();
    }

    @Test
    void aMemberBesideAGatewayWithTheDefaultHeapKeepsAHundredThousandSmallKeys() {
        var budget = new StoreBudget((1280L << 20) / 6, true);
        var ofMachine = new LatestVersionCache(budget.latestVersionBytes());
        var version = new StoredVersion(2, 0, 1, 2, 0, Bytes.wrap(new byte[256]));
        List<Bytes> keys =
                IntStream.range(0, 100_000)
                        .mapToObj(i -> Bytes.utf8("%080d".formatted(i)))
                        .toList();

        keys.forEach(key -> ofMachine.put(key, version.toRow()));

        assertThat(keys.stream().filter(key -> !ofMachine.contains(key, false)).count())
                .isLessThan(1000);
    }

    @Test
    void aLargeRowIsForgottenWhenItsKeyIsDeletedOrTheTablesAreReplaced() {
        cache.loaded(KEY, LARGE);
        cache.remove(KEY);
        assertThat(cache.contains(KEY, false)).isFalse();

        cache.loaded(KEY, LARGE);
        cache.clear();
        assertThat(cache.contains(KEY, false)).isFalse();
    }
}
