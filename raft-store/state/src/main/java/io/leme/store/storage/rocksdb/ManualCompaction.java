package io.leme.store.storage.rocksdb;

import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.storage.Table;
import io.leme.store.storage.space.FreeSpace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rewrites tables without their deleted rows, also on a disk that is nearly full.
///
/// Threads: any; one rewrite runs at a time.
final class ManualCompaction implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManualCompaction.class);

    /// A smaller table is not worth a flush. A larger one has levels, whose automatic compactions
    /// rewrite only its parts with many deletions.
    private static final long MIN_RECLAIMED_TABLE_BYTES = 16L << 20;

    private static final long MAX_RECLAIMED_TABLE_BYTES = 1L << 30;

    private final RocksDB database;
    private final ColumnFamilies families;
    private final Path directory;
    private final CompactionGuard guard;
    private volatile boolean cancelled;

    /// Also rewrites the bottommost level, which holds most of the deleted rows.
    private final CompactRangeOptions options =
            new CompactRangeOptions()
                    .setExclusiveManualCompaction(false)
                    .setBottommostLevelCompaction(
                            CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);

    /// Rewrites only those files of the bottommost level that newer ones overlap.
    private final CompactRangeOptions merging =
            new CompactRangeOptions().setExclusiveManualCompaction(false);

    ManualCompaction(
            RocksDB database, ColumnFamilies families, Path directory, CompactionGuard guard) {
        this.database = database;
        this.families = families;
        this.directory = directory;
        this.guard = guard;
    }

    /// @throws StoreErrorException NO_SPACE when a rewritten table does not fit on the disk
    synchronized void run() throws RocksDBException {
        FreeSpace space = FreeSpace.of(directory);
        long tables = database.getAggregatedLongProperty("rocksdb.total-sst-files-size");
        if (space.freeBytes() - space.margins().workingBytes() < 3 * tables) {
            runWithLittleSpace();
            return;
        }
        guard.resume();
        try {
            for (ColumnFamilyHandle family : families.all()) {
                database.compactRange(family, null, null, options);
            }
        } catch (RocksDBException e) {
            if (cancelled || !RocksBackend.isIncomplete(e)) {
                throw e;
            }
            // The disk filled up during the compaction, and the guard aborted it.
            runWithLittleSpace();
        }
    }

    /// Merges the deletions of a table into its files, if they free a quarter of its values.
    /// RocksDB would wait for further writes, and then take its time from them.
    synchronized void reclaim(Table table, long deletedBytes) throws RocksDBException {
        ColumnFamilyHandle family = families.toRead(table);
        long bytes = database.getLongProperty(family, "rocksdb.live-sst-files-size");
        if (bytes < MIN_RECLAIMED_TABLE_BYTES
                || bytes > MAX_RECLAIMED_TABLE_BYTES
                || !CompactionGuard.hasRoomForAnyCompaction(directory)) {
            return;
        }
        long valueBytes =
                Long.parseLong(
                        database.getMapProperty(family, "rocksdb.aggregated-table-properties")
                                .getOrDefault("raw_value_size", "0"));
        if (4 * deletedBytes < valueBytes) {
            return;
        }
        try {
            database.compactRange(family, null, null, merging);
        } catch (RocksDBException e) {
            // The guard aborts it when the disk fills up.
            if (!RocksBackend.isIncomplete(e)) {
                throw e;
            }
        }
    }

    /// A table that does not fit is tried again when the others have freed their space.
    private void runWithLittleSpace() throws RocksDBException {
        long stepBytes = database.getOptions(families.of(Table.LIVE)).maxCompactionBytes();
        List<Table> left;
        try {
            // The old files of a step are deleted only at its end, so a step has to fit.
            limitSteps(Math.clamp(FreeSpace.of(directory).freeBytes() / 2, 1, stepBytes));
            left = compact(compact(families.tables()));
        } finally {
            guard.endManual();
            renewOptions();
            limitSteps(stepBytes);
        }
        if (!left.isEmpty()) {
            LOG.warn(
                    "the disk of {} has no room to defragment the tables {}: delete more keys and"
                            + " compact, or enlarge the disk",
                    directory,
                    left.stream().map(Table::label).toList());
            throw new StoreErrorException(StoreError.NO_SPACE);
        }
    }

    /// @return the tables that did not fit
    private List<Table> compact(List<Table> tables) throws RocksDBException {
        List<Table> left = new ArrayList<>();
        for (Table table : tables) {
            renewOptions();
            guard.beginManual(options);
            try {
                database.compactRange(families.of(table), null, null, options);
            } catch (RocksDBException e) {
                if (cancelled || !options.canceled()) {
                    throw e;
                }
                left.add(table);
            }
        }
        return left;
    }

    /// Clears a cancellation by the guard.
    private void renewOptions() {
        options.setCanceled(false);
        if (cancelled) {
            options.setCanceled(true);
        }
    }

    private void limitSteps(long stepBytes) throws RocksDBException {
        for (Table table : families.tables()) {
            database.setOptions(
                    families.of(table),
                    MutableColumnFamilyOptions.builder().setMaxCompactionBytes(stepBytes).build());
        }
    }

    /// Makes a running rewrite fail, and all later ones.
    void cancel() {
        cancelled = true;
        merging.setCanceled(true);
        options.setCanceled(true);
    }

    boolean isClosed() {
        return !options.isOwningHandle();
    }

    @Override
    public void close() {
        merging.close();
        options.close();
    }
}
