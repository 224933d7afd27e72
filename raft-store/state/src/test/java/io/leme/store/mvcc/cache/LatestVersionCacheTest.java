package io.leme.store.mvcc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.List;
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
    void aLargeRowIsForgottenWhenItsKeyIsDeletedOrTheTablesAreReplaced() {
        cache.loaded(KEY, LARGE);
        cache.remove(KEY);
        assertThat(cache.contains(KEY, false)).isFalse();

        cache.loaded(KEY, LARGE);
        cache.clear();
        assertThat(cache.contains(KEY, false)).isFalse();
    }
}
