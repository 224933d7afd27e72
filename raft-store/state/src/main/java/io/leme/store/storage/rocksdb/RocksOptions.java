package io.leme.store.storage.rocksdb;

import io.leme.common.rocksdb.RocksLibrary;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionOptionsUniversal;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.RateLimiter;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/// The options of RocksDB, and the native objects behind them, which must outlive the database.
final class RocksOptions implements AutoCloseable {
    private static final double BLOOM_BITS_PER_KEY = 10;
    private static final int BLOCK_BYTES = 8 << 10;

    /// Events of a few kilobytes compress better when more of them share a block, and the index of
    /// a long history is smaller. With still larger blocks, reading one event takes longer.
    private static final int EVENT_BLOCK_BYTES = 16 << 10;

    /// Of table files. RocksDB's default rises with its releases, and members of earlier releases
    /// of Leme could not read a checkpoint then.
    private static final int FORMAT_VERSION = 7;

    /// A shard of the cache holds at least this. RocksDB would make them as small as 512 KB, and
    /// then read the index of a table file, which is of that size, again for each lookup.
    private static final long MIN_SHARD_BYTES = 16 << 20;

    /// Keys share long prefixes, above all those of a namespace. An index repeats them only once in
    /// so many entries, and not in each.
    private static final int INDEX_RESTART_INTERVAL = 8;

    /// Fraction of the cache that is reserved for index and filter blocks.
    private static final double INDEX_CACHE_FRACTION = 0.6;

    /// Makes the blocks of a deleted file leave the cache at once, and not only when it is full.
    /// High enough that all of them are looked up, also if few are cached.
    private static final String UNCACHE_AGGRESSIVENESS = "10000";

    /// RocksDB rewrites a file that was moved to the last level, to drop its sequence numbers. Most
    /// values are deleted within this time, and so are not written a second time.
    private static final String BOTTOM_DELAY_SECONDS = "86400";

    private static final int MEMTABLES_PER_FAMILY = 4;

    /// Number of flushed files that start a compaction. With fewer, reads look into fewer files,
    /// but each row is rewritten more often.
    private static final int COMPACTION_FILES = 8;

    /// The same for tables that are rarely read.
    private static final int HISTORY_COMPACTION_FILES = 12;

    /// Number of flushed files from which on writes are slowed down, and stopped. At its defaults
    /// of 20 and 36, RocksDB delays writes, and so all callers, for seconds while a large table is
    /// compacted: a batch of [io.leme.store.storage.memtable.MemTableBackend] is admitted as a
    /// whole, at a few megabytes per second. Meanwhile reads look into that many files, most of
    /// which a bloom filter skips.
    private static final int SLOWDOWN_FILES = 64;

    private static final int STOP_FILES = 128;

    /// Large blocks get huge pages, without which searches in a memtable would often miss the TLB.
    /// A block and the header of `malloc` fill exactly two huge pages, so Linux aligns the block.
    private static final long MAX_ARENA_BLOCK_BYTES = (4 << 20) - (4 << 10);

    /// The memtable of each table takes at least one block. If these filled the memory for
    /// memtables, every write would be flushed to files of its own.
    private static final int MIN_ARENA_BLOCKS = 16;

    /// The memtable of large values has fewer and larger blocks, because huge pages avoid page
    /// faults, which are half of the cost of writing to it.
    private static final int MIN_VALUE_ARENA_BLOCKS = 3;

    private static final long MANIFEST_BYTES = 16 << 20;
    private static final long TARGET_FILE_BYTES = 32 << 20;

    /// A sync of the log may wait for so much of a flush or a compaction.
    private static final long SYNC_STEP_BYTES = 256 << 10;

    /// No limit, until [CompactionGuard] sets one.
    private static final long INITIAL_BYTES_PER_SECOND = 64L << 30;

    private static final long RATE_PERIOD_MICROS = 10_000;

    /// RocksDB's default, which it would replace by the rate of the limiter.
    private static final long DELAYED_BYTES_PER_SECOND = 16 << 20;

    private final boolean compactsAtOpen;
    private final RateLimiter writeRate;
    private final LRUCache cache;
    private final WriteBufferManager memtables;
    private final BloomFilter bloom;
    private final DBOptions database;
    private final ColumnFamilyOptions leveled;
    private final CompactionOptionsUniversal universalOptions;
    private final ColumnFamilyOptions events;
    private final ColumnFamilyOptions past;
    private final ColumnFamilyOptions values;
    private final WriteOptions write;
    private final WriteOptions backgroundWrite;

    /// @param compactsAtOpen false to leave it to the [CompactionGuard] to start compactions
    RocksOptions(RocksSettings settings, boolean compactsAtOpen) {
        this.compactsAtOpen = compactsAtOpen;
        loadLibrary();
        writeRate = new RateLimiter(INITIAL_BYTES_PER_SECOND, RATE_PERIOD_MICROS);
        int shardBits =
                Long.SIZE - Long.numberOfLeadingZeros(settings.cacheBytes() / MIN_SHARD_BYTES / 2);
        cache = new LRUCache(settings.cacheBytes(), shardBits, false, INDEX_CACHE_FRACTION);
        memtables = new WriteBufferManager(settings.memtableBytes(), cache);
        bloom = new BloomFilter(BLOOM_BITS_PER_KEY);
        database = database(settings);
        leveled =
                family(settings, BLOCK_BYTES, Map.of())
                        .setLevel0FileNumCompactionTrigger(COMPACTION_FILES);
        universalOptions = new CompactionOptionsUniversal().setAllowTrivialMove(true);
        events = history(settings, EVENT_BLOCK_BYTES);
        past = history(settings, BLOCK_BYTES);
        values = values(settings);
        write = new WriteOptions().setDisableWAL(true).setMemtableInsertHintPerBatch(true);
        backgroundWrite =
                new WriteOptions()
                        .setDisableWAL(true)
                        .setLowPri(true)
                        .setMemtableInsertHintPerBatch(true);
    }

    private DBOptions database(RocksSettings settings) {
        return new DBOptions()
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                // After a crash, all tables are at the end of the same batch.
                .setAtomicFlush(true)
                .setWriteBufferManager(memtables)
                .setMaxBackgroundJobs(settings.backgroundJobs())
                .setMaxOpenFiles(settings.openFiles())
                .setParanoidChecks(true)
                // A failed flush or compaction stops the member, and is not retried silently.
                .setMaxBgErrorResumeCount(0)
                // Space that is allocated in advance for a file may be the last that the log has.
                .setAllowFAllocate(false)
                .setRateLimiter(writeRate)
                .setDelayedWriteRate(DELAYED_BYTES_PER_SECOND)
                .setBytesPerSync(SYNC_STEP_BYTES)
                .setWritableFileMaxBufferSize(SYNC_STEP_BYTES)
                .setMaxManifestFileSize(MANIFEST_BYTES)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(2)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }

    private ColumnFamilyOptions history(RocksSettings settings, int blockBytes) {
        return family(settings, blockBytes, Map.of())
                .setLevel0FileNumCompactionTrigger(HISTORY_COMPACTION_FILES)
                .setCompactionStyle(CompactionStyle.UNIVERSAL)
                .setCompactionOptionsUniversal(universalOptions);
    }

    /// Large values fill a memtable with few rows of other tables, so flushing early costs little.
    private ColumnFamilyOptions values(RocksSettings settings) {
        Map<String, String> named =
                Map.of(
                        "bottommost_file_compaction_delay",
                        BOTTOM_DELAY_SECONDS,
                        "compression_opts",
                        HistoryCompression.lz4Options(Table.VALUES));
        long bytes = settings.memtableBytes() / 4;
        return family(settings, BLOCK_BYTES, named)
                .setWriteBufferSize(bytes)
                .setArenaBlockSize(Math.min(MAX_ARENA_BLOCK_BYTES, bytes / MIN_VALUE_ARENA_BLOCKS));
    }

    /// @param named options for which RocksDB's Java API has no method
    private ColumnFamilyOptions family(
            RocksSettings settings, int blockBytes, Map<String, String> named) {
        var table =
                new BlockBasedTableConfig()
                        .setFormatVersion(FORMAT_VERSION)
                        .setBlockCache(cache)
                        .setBlockSize(blockBytes)
                        .setIndexBlockRestartInterval(INDEX_RESTART_INTERVAL)
                        .setFilterPolicy(bloom)
                        .setCacheIndexAndFilterBlocks(true)
                        .setCacheIndexAndFilterBlocksWithHighPriority(true)
                        .setPinL0FilterAndIndexBlocksInCache(true);
        return parse(named)
                .setTableFormatConfig(table)
                .setDisableAutoCompactions(!compactsAtOpen)
                .setWriteBufferSize(settings.memtableBytes() / 2)
                .setArenaBlockSize(
                        Math.min(
                                MAX_ARENA_BLOCK_BYTES, settings.memtableBytes() / MIN_ARENA_BLOCKS))
                .setMaxWriteBufferNumber(MEMTABLES_PER_FAMILY)
                .setLevel0SlowdownWritesTrigger(SLOWDOWN_FILES)
                .setLevel0StopWritesTrigger(STOP_FILES)
                .setTargetFileSizeBase(TARGET_FILE_BYTES)
                .setLevelCompactionDynamicLevelBytes(true)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setForceConsistencyChecks(true);
    }

    private static ColumnFamilyOptions parse(Map<String, String> named) {
        var properties = new Properties();
        properties.putAll(named);
        properties.setProperty("uncache_aggressiveness", UNCACHE_AGGRESSIVENESS);
        return Objects.requireNonNull(
                ColumnFamilyOptions.getColumnFamilyOptionsFromProps(properties),
                () -> "RocksDB does not know the options " + properties);
    }

    boolean compactsAtOpen() {
        return compactsAtOpen;
    }

    DBOptions database() {
        return database;
    }

    /// Tables that are read often use leveled compaction. History is written often and read rarely,
    /// and its events arrive in key order. Universal compaction rewrites it fewer times, and moves
    /// files that do not overlap without rewriting them.
    ///
    /// Large values arrive in key order too, but are deleted one by one. Leveled compaction moves
    /// their files as well, and weighs deletions by the size of the rows, so it frees their space.
    ColumnFamilyOptions family(Table table) {
        return switch (table) {
            case REVISIONS -> events;
            case PAST -> past;
            case META, LIVE, LEASES, LEASE_KEYS -> leveled;
            case VALUES -> values;
        };
    }

    ColumnFamilyOptions defaultFamily() {
        return leveled;
    }

    /// Limits what flushes and compactions write.
    RateLimiter writeRate() {
        return writeRate;
    }

    WriteOptions write() {
        return write;
    }

    WriteOptions backgroundWrite() {
        return backgroundWrite;
    }

    @Override
    public void close() {
        backgroundWrite.close();
        write.close();
        values.close();
        past.close();
        events.close();
        universalOptions.close();
        leveled.close();
        database.close();
        bloom.close();
        memtables.close();
        cache.close();
        writeRate.close();
    }

    /// @throws StorageException when the library cannot be unpacked or loaded
    static void loadLibrary() {
        try {
            RocksLibrary.load();
        } catch (IOException failure) {
            throw new StorageException(String.valueOf(failure.getMessage()), failure);
        }
    }
}
