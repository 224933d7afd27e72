package io.leme.store.storage.memtable;

import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Writes an immutable memtable to the engine, sorted and in one batch, and tells the caches of the
/// engine what has changed.
record FlushJob(MemTable rows) {
    /// @param gaps by the numbers of the tables
    void run(Backend engine, PointLookupCache cache, List<GapCache> gaps) {
        Map<Table, SortedRun> runs = new EnumMap<>(Table.class);
        for (Table table : Table.values()) {
            runs.put(table, rows.sortedIndex(table).all());
        }
        Batch batch = engine.newLargeBatch(rows.bytes());
        runs.forEach((table, run) -> add(table, run, batch));
        engine.write(batch);
        cache.advance(Objects.requireNonNull(runs.get(Table.LIVE)));
        try (Snapshot after = engine.snapshot()) {
            runs.forEach(
                    (table, run) -> gaps.get(table.number()).drained(run, after.withSkipLimit()));
        }
    }

    private void add(Table table, SortedRun run, Batch batch) {
        for (int place = 0; place < run.size(); place++) {
            int row = run.row(place);
            ByteBuffer value = rows.value(row);
            if (value == null) {
                batch.delete(table, rows.key(row));
            } else {
                batch.put(table, rows.keyBuffer(row), value);
            }
        }
    }
}
