package io.leme.store.storage.memtable;

import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;

/// Writes an immutable memtable to the engine, sorted and in one batch.
///
/// @param generation of the engine after the batch, for [PointLookupCache]
record FlushJob(MemTable rows, long generation) {
    void run(Backend engine, PointLookupCache cache) {
        Batch batch = engine.newLargeBatch(rows.bytes());
        for (Table table : Table.values()) {
            for (int row : rows.sortedIndex(table).upTo(rows.rowCount())) {
                ByteBuffer value = rows.value(row);
                if (value == null) {
                    batch.delete(table, rows.key(row));
                } else {
                    batch.put(table, rows.keyBuffer(row), value);
                }
                if (table == Table.LIVE) {
                    cache.changed(rows.key(row), generation);
                }
            }
        }
        engine.write(batch);
    }
}
