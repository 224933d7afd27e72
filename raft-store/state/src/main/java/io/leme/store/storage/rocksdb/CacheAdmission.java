package io.leme.store.storage.rocksdb;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Table;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.Nullable;

/// Decides whether reading a row that is about to be overwritten adds its block to the cache.
///
/// A block of small rows is added, because its other rows may be read next. A block of large rows
/// holds little else, so it would only take memory. The size is not known before the read, and is
/// taken to be that of the last row of the table.
///
/// Threads: any.
final class CacheAdmission {
    private static final int LARGE_ROW_BYTES = 1024;

    /// One in this many reads of large rows fills the cache all the same, because RocksDB caches
    /// the index and the filter of a file only with such a read.
    private static final int READS_PER_FILL = 32;

    /// By table: 1 if the last row was large.
    private final AtomicIntegerArray large = new AtomicIntegerArray(Table.values().length);

    boolean admits(Table table) {
        return large.getOpaque(table.number()) == 0
                || ThreadLocalRandom.current().nextInt(READS_PER_FILL) == 0;
    }

    /// @param row null if the table has no such row
    void read(Table table, @Nullable Bytes row) {
        if (row != null) {
            large.setOpaque(table.number(), row.length() >= LARGE_ROW_BYTES ? 1 : 0);
        }
    }
}
