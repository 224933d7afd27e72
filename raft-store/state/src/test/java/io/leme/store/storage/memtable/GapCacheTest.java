package io.leme.store.storage.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.Table;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each test begins with an engine in which the keys below 1,000 are deleted.
final class GapCacheTest {
    private static final RowRange ALL = new RowRange(key(0), null);

    private final GapCache cache = new GapCache(Table.LIVE);
    @AutoClose private Backend engine;

    @BeforeEach
    void open(@TempDir Path root) {
        engine = RocksBackend.open(root);
        Batch batch = engine.newBatch();
        for (int i = 0; i < 1_000; i++) {
            batch.delete(Table.LIVE, key(i));
        }
        engine.write(batch);
    }

    @Test
    void putsDuringASearchSplitItsGapAndOnlyLongPartsAreCached() {
        GapCache.View before = cache.newView();

        before.learn(
                ALL,
                () -> {
                    drain(500);
                    drain(510);
                    return ALL;
                });

        assertThat(before.gaps().gaps()).containsExactly(ALL);
        assertThat(cache.newView().gaps().gaps())
                .containsExactly(
                        new RowRange(key(0), key(500)), new RowRange(key(510).successor(), null));
    }

    @Test
    void laterViewsDoNotGetAGapFoundInAnOutdatedView() {
        GapCache.View before = cache.newView();
        drain(500);

        before.learn(ALL, () -> ALL);

        assertThat(cache.newView().gaps().gaps()).isEmpty();
    }

    @Test
    void clearingAlsoDiscardsTheGapsOfRunningSearches() {
        GapCache.View before = cache.newView();
        before.learn(ALL, () -> ALL);

        before.learn(
                ALL,
                () -> {
                    cache.clear();
                    return ALL;
                });

        assertThat(cache.newView().gaps().gaps()).isEmpty();
    }

    @Test
    void gapsAreBoundedInBytes() {
        GapSet set = GapSet.EMPTY;
        for (int i = 0; i < 10; i++) {
            set = set.with(RowRange.of(Bytes.utf8(i + "x".repeat(GapSet.MAX_BYTES / 9))));
        }

        assertThat(set.gaps()).hasSize(4);
    }

    @Test
    void aCursorFindsALimitedNumberOfGapsAndAllRows() {
        int rows = GapCursor.MAX_SEARCHES + 10;
        Batch batch = engine.newBatch();
        for (int i = 1; i <= rows * 100; i++) {
            batch.delete(Table.LIVE, key(i));
            if (i % 100 == 0) {
                batch.put(Table.LIVE, key(i), Bytes.EMPTY);
            }
        }
        engine.write(batch);
        GapCache.View view = cache.newView();

        for (int gaps : List.of(GapCursor.MAX_SEARCHES, rows)) {
            try (Snapshot now = engine.snapshot();
                    Cursor cursor = new GapCursor(now, view, ALL, ScanMode.FORWARD, () -> {})) {
                for (int i = 1; i <= rows; i++) {
                    assertThat(cursor.next()).isTrue();
                    assertThat(cursor.key()).isEqualTo(key(i * 100));
                }
            }
            assertThat(view.gaps().gaps()).hasSize(gaps);
        }
    }

    private void drain(int put) {
        var rows = new MemTable(_ -> {});
        rows.add(Table.LIVE, key(put), Bytes.EMPTY);
        rows.publish();
        Batch batch = engine.newBatch();
        batch.put(Table.LIVE, key(put), Bytes.EMPTY);
        engine.write(batch);
        try (Snapshot after = engine.snapshot()) {
            cache.drained(rows.sortedIndex(Table.LIVE).all(), after.withSkipLimit());
        }
    }

    private static Bytes key(int number) {
        return Bytes.fixed64(number);
    }
}
