package io.leme.gateway.cache.rocksdb;

import io.leme.common.rocksdb.RocksLibrary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.RocksMemEnv;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// One open RocksDB. All methods throw [IndexFailure], and so does every call after a failure.
///
/// Threads: any. Closing waits for the calls in progress.
public final class IndexDatabase implements AutoCloseable {
    /// A start after a crash replays as much.
    private static final long MEMTABLE_BYTES = 16 << 20;

    private static final int MEMTABLES = 4;
    private static final long CACHE_BYTES = 32 << 20;
    private static final int BLOOM_BITS = 10;
    private static final int OPEN_FILES = 256;

    /// The number of sorted runs that starts a compaction. The index uses universal compaction,
    /// because postings arrive unsorted, and leveled compaction would rewrite them many times.
    private static final int SORTED_RUNS = 32;

    /// Writes never wait for compactions, because the watches of clients would wait too.
    private static final int NO_STALL = 1 << 20;

    private final Deque<AbstractNativeReference> resources = new ArrayDeque<>();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Map<Long, Object> owners = new ConcurrentHashMap<>();
    private final RocksDB rocks;
    private final WriteOptions unsynced;
    private volatile @Nullable IndexFailure failure;

    /// Changes that are written together.
    public static final class Batch {
        private final WriteBatch writes;

        private Batch(WriteBatch writes) {
            this.writes = writes;
        }

        public void put(byte[] key, byte[] value) {
            try {
                writes.put(key, value);
            } catch (RocksDBException failed) {
                throw new IndexFailure(failed);
            }
        }

        /// @param until null for the one key
        public void delete(byte[] from, byte @Nullable [] until) {
            try {
                if (until == null) {
                    writes.delete(from);
                } else {
                    writes.deleteRange(from, until);
                }
            } catch (RocksDBException failed) {
                throw new IndexFailure(failed);
            }
        }
    }

    /// A position among the keys as they were when the scan began.
    public static final class Cursor {
        private final RocksIterator keys;

        private Cursor(RocksIterator keys) {
            this.keys = keys;
        }

        /// Moves to the first key from this one on, and returns it; null at the end.
        public byte @Nullable [] seek(byte[] key) {
            keys.seek(key);
            return key();
        }

        public byte @Nullable [] next() {
            keys.next();
            return key();
        }

        public byte[] value() {
            return keys.value();
        }

        /// A damaged block looks like the end, until the status is asked for.
        private byte @Nullable [] key() {
            if (keys.isValid()) {
                return keys.key();
            }
            try {
                keys.status();
                return null;
            } catch (RocksDBException failed) {
                throw new IndexFailure(failed);
            }
        }
    }

    @FunctionalInterface
    private interface Call<T extends @Nullable Object> {
        T run() throws RocksDBException;
    }

    /// @param folder empty to keep the files in memory
    IndexDatabase(Optional<Path> folder) {
        try {
            RocksLibrary.load();
            Options options = options();
            if (folder.isEmpty()) {
                Env memory = new RocksMemEnv(Env.getDefault());
                resources.addLast(memory);
                options.setEnv(memory);
            }
            unsynced = own(new WriteOptions());
            rocks = own(RocksDB.open(options, folder.map(Path::toString).orElse("/index")));
        } catch (IOException | RocksDBException failed) {
            release();
            throw new IndexFailure(failed);
        }
    }

    private Options options() {
        var tables =
                new BlockBasedTableConfig()
                        .setBlockCache(own(new LRUCache(CACHE_BYTES)))
                        .setFilterPolicy(own(new BloomFilter(BLOOM_BITS)))
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setPartitionFilters(true)
                        .setCacheIndexAndFilterBlocks(true);
        // No log is synced, so after a power cut an older one can lack its end while a newer one is
        // there. With this option, which Java has no method for, RocksDB notices the gap.
        var linkedLogs = new Properties();
        linkedLogs.setProperty("track_and_verify_wals", "true");
        DBOptions general = Objects.requireNonNull(DBOptions.getDBOptionsFromProps(linkedLogs));
        return own(new Options(own(general), own(new ColumnFamilyOptions())))
                .setCreateIfMissing(true)
                .setTableFormatConfig(tables)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setWriteBufferSize(MEMTABLE_BYTES)
                .setMaxWriteBufferNumber(MEMTABLES)
                .setCompactionStyle(CompactionStyle.UNIVERSAL)
                .setLevel0FileNumCompactionTrigger(SORTED_RUNS)
                .setLevel0SlowdownWritesTrigger(NO_STALL)
                .setLevel0StopWritesTrigger(NO_STALL)
                .setMaxOpenFiles(OPEN_FILES)
                .setAllowFAllocate(false)
                .setMaxBgErrorResumeCount(0)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(1)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }

    private <T extends AbstractNativeReference> T own(T resource) {
        resources.addFirst(resource);
        return resource;
    }

    /// Gives the index with an ID to the first who asks for it. Nobody else may continue or delete
    /// it.
    ///
    /// @return whether it is this owner's
    public boolean claim(long id, Object owner) {
        return owners.computeIfAbsent(id, _ -> owner).equals(owner);
    }

    /// Forgets the owner of a deleted index.
    public void release(long id) {
        owners.remove(id);
    }

    public byte @Nullable [] get(byte[] key) {
        return this.<byte @Nullable []>call(() -> rocks.get(key));
    }

    public void write(Consumer<Batch> changes) {
        boolean _ =
                call(() -> {
                    try (var writes = new WriteBatch()) {
                        changes.accept(new Batch(writes));
                        rocks.write(unsynced, writes);
                        return true;
                    }
                });
    }

    /// Lets a reader move among the keys below a bound. It must not wait for the store.
    public <T> T scan(byte[] until, Function<Cursor, T> reader) {
        return call(() -> {
            try (var bound = new Slice(until);
                    var options = new ReadOptions();
                    RocksIterator keys = rocks.newIterator(options.setIterateUpperBound(bound))) {
                return reader.apply(new Cursor(keys));
            }
        });
    }

    /// Begins to write the recent changes to a table, so that the next start need not replay them.
    public void flush() {
        boolean _ =
                call(() -> {
                    try (var options = new FlushOptions()) {
                        rocks.flush(options.setWaitForFlush(false).setAllowWriteStall(true));
                        return true;
                    }
                });
    }

    /// Empty while the database works.
    public Optional<IndexFailure> failure() {
        return Optional.ofNullable(failure);
    }

    private <T extends @Nullable Object> T call(Call<T> call) {
        lock.readLock().lock();
        try {
            IndexFailure known = failure;
            if (known != null) {
                throw known;
            }
            return call.run();
        } catch (RocksDBException failed) {
            throw note(new IndexFailure(failed));
        } catch (IndexFailure failed) {
            throw note(failed);
        } finally {
            lock.readLock().unlock();
        }
    }

    private IndexFailure note(IndexFailure first) {
        if (failure == null) {
            failure = first;
        }
        return first;
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            var _ = note(new IndexFailure("the index is closed"));
            release();
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void release() {
        while (!resources.isEmpty()) {
            resources.removeFirst().close();
        }
    }
}
