package io.leme.store.storage.memtable;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PointLookupCacheTest {
    private static final Bytes KEY = Bytes.utf8("key");
    private static final OneRow OLD = new OneRow(Bytes.utf8("old"));
    private static final OneRow NEW = new OneRow(Bytes.utf8("new"));

    private final PointLookupCache cache = new PointLookupCache(1 << 20);

    private record OneRow(Bytes row) implements Reader {
        @Override
        public Bytes get(Table table, Bytes key) {
            return row;
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void aRowIsCachedOnlyForItsGeneration() {
        assertThat(cache.get(KEY, OLD, 0)).isEqualTo(OLD.row());
        assertThat(cache.get(KEY, NEW, 0)).isEqualTo(OLD.row());

        cache.advanceAll();

        assertThat(cache.get(KEY, OLD, 0)).isEqualTo(OLD.row());
        assertThat(cache.get(KEY, NEW, 1)).isEqualTo(NEW.row());
    }

    @Test
    void aReaderDoesNotWaitForTheLock() throws Exception {
        cache.lock.lock();
        try {
            var reading = CompletableFuture.supplyAsync(() -> cache.get(KEY, OLD, 0));

            assertThat(reading.get(1, MINUTES)).isEqualTo(OLD.row());
        } finally {
            cache.lock.unlock();
        }
    }
}
