package io.leme.store.storage.rocksdb;

import io.leme.store.storage.Table;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Enables Zstandard compression for new files when the history is long. A short one keeps LZ4,
/// which takes less processor time, because it is deleted soon.
///
/// The size of a table decides, and not the level of a file: these files move to lower levels
/// without being rewritten.
///
/// Threads: one at a time.
final class HistoryCompression {
    static final Map<Table, Long> LONG_BYTES =
            Map.of(Table.REVISIONS, 128L << 20, Table.VALUES, 1L << 30);

    private static final Logger LOG = LoggerFactory.getLogger(HistoryCompression.class);

    /// Versions resemble each other, but few share a block. So each file has a dictionary of
    /// samples from its first megabyte.
    private static final MutableColumnFamilyOptions DENSE =
            compression("kZSTD", "{level=1;max_dict_bytes=16384;max_dict_buffer_bytes=1048576}");

    private final RocksDB database;
    private final ColumnFamilies families;
    private final Map<Table, Long> longBytes;
    private final Set<Table> dense = EnumSet.noneOf(Table.class);
    private boolean warned;

    HistoryCompression(RocksDB database, ColumnFamilies families, Map<Table, Long> longBytes) {
        this.database = database;
        this.families = families;
        this.longBytes = longBytes;
    }

    /// Called regularly.
    void check() {
        longBytes.forEach(this::check);
    }

    private void check(Table table, long limit) {
        ColumnFamilyHandle family = families.toRead(table);
        try {
            boolean isLong =
                    database.getLongProperty(family, "rocksdb.live-sst-files-size") > limit;
            if (isLong != dense.contains(table)) {
                database.setOptions(family, isLong ? DENSE : quick(table));
                var _ = isLong ? dense.add(table) : dense.remove(table);
            }
        } catch (RocksDBException e) {
            if (!warned) {
                warned = true;
                LOG.warn("cannot change the compression of {}; will keep trying", table, e);
            }
        }
    }

    private static MutableColumnFamilyOptions quick(Table table) {
        return compression("kLZ4Compression", lz4Options(table));
    }

    /// Large values get LZ4's acceleration 2, because compressing them is a large part of a flush.
    /// It is about a third faster, and makes files up to 6 % larger.
    static String lz4Options(Table table) {
        return "{level=%d;max_dict_bytes=0}".formatted(table == Table.VALUES ? -2 : 1);
    }

    /// Uses a private constructor, because the builder has no method for a dictionary, and writes
    /// names of compressions that RocksDB does not know.
    private static MutableColumnFamilyOptions compression(String type, String options) {
        try {
            var byName =
                    MutableColumnFamilyOptions.class.getDeclaredConstructor(
                            String[].class, String[].class);
            byName.setAccessible(true);
            return byName.newInstance(
                    new String[] {"compression", "compression_opts"}, new String[] {type, options});
        } catch (ReflectiveOperationException otherVersion) {
            throw new IllegalStateException("RocksDB takes no options by name", otherVersion);
        }
    }
}
