package io.leme.store.storage.rocksdb;

import io.leme.common.process.ProcessMetric;
import io.leme.store.base.NativeBudget;
import io.leme.store.base.StoreBudget;
import java.util.concurrent.ThreadLocalRandom;

/// Settings of RocksDB that may differ between members.
///
/// @param cacheBytes limit of the native memory for blocks, indexes, filters and memtables
/// @param memtableBytes part of the cache that memtables may use before they are flushed
/// @param backgroundJobs threads for flushes and compactions together, at least 2
/// @param openFiles how many table files stay open while nothing reads them, or [#ALL_FILES]
record RocksSettings(long cacheBytes, long memtableBytes, int backgroundJobs, int openFiles) {
    static final int ALL_FILES = -1;

    private static final long MEBIBYTE = 1 << 20;

    /// A process with this many file descriptors keeps all table files open, because the eighth
    /// that is reserved from client connections has room for about 1,500 of them.
    private static final long AMPLE_DESCRIPTORS = 16_384;

    private static final int MIN_OPEN_FILES = 64;

    /// A cache of 256 MiB holds the indexes and filters of about 20 million keys. If they are not
    /// in memory, reading one key first reads 100 KB of index.
    ///
    /// It is smaller beside a small heap, and where the heap leaves little memory.
    ///
    /// One thread flushes and one compacts. The others help with compactions only when flushed
    /// files pile up, as they do when compacting a table of gigabytes takes minutes.
    static final RocksSettings DEFAULT = ofProcess();

    RocksSettings {
        if (memtableBytes < MEBIBYTE || cacheBytes < memtableBytes) {
            throw new IllegalArgumentException(
                    "memtables need at least 1 MiB and fit into the cache");
        }
        if (backgroundJobs < 2) {
            throw new IllegalArgumentException("flush and compaction need a thread each");
        }
    }

    private static RocksSettings ofProcess() {
        RocksSettings alone =
                besideHeapOf(
                                Runtime.getRuntime().maxMemory(),
                                NativeBudget.ofProcess().rocksCacheBytes(),
                                Runtime.getRuntime().availableProcessors())
                        .withinDescriptors(ProcessMetric.maxFileDescriptors());
        return Boolean.getBoolean(StoreBudget.SHARED_HEAP)
                ? alone.besideGateway()
                : alone.staggered(ThreadLocalRandom.current().nextDouble());
    }

    /// Sets RocksDB's `max_open_files` if the limit of file descriptors is low. Otherwise table
    /// files and client connections could use them all, and the next flush would halt the member.
    RocksSettings withinDescriptors(long limit) {
        int files =
                limit >= AMPLE_DESCRIPTORS ? ALL_FILES : Math.max(MIN_OPEN_FILES, (int) limit / 64);
        return new RocksSettings(cacheBytes, memtableBytes, backgroundJobs, files);
    }

    /// With up to a quarter less for memtables. Members write the same rows, so with equal sizes
    /// all would flush at the same moment, and no quorum would be left with an idle disk.
    ///
    /// @param chance from 0 to 1
    RocksSettings staggered(double chance) {
        return new RocksSettings(
                cacheBytes, (long) (memtableBytes * (1 - chance / 4)), backgroundJobs, openFiles);
    }

    /// A gateway caches the objects itself, so only the values of keys are read twice. Memtables
    /// shrink less, because smaller ones would be flushed and compacted more often.
    RocksSettings besideGateway() {
        return new RocksSettings(
                Math.min(cacheBytes, 128 * MEBIBYTE),
                Math.min(memtableBytes, 40 * MEBIBYTE),
                backgroundJobs,
                openFiles);
    }

    /// The cache is a quarter of the heap up to 256 MiB, and a fifth of larger heaps, but at most
    /// `maxCacheBytes`. A quarter of it is for memtables.
    static RocksSettings besideHeapOf(long heapBytes, long maxCacheBytes, int processors) {
        long cacheBytes =
                Math.clamp(
                        Math.min(heapBytes / 4, maxCacheBytes),
                        16 * MEBIBYTE,
                        Math.max(256 * MEBIBYTE, heapBytes / 5));
        return new RocksSettings(
                cacheBytes,
                Math.min(cacheBytes / 4, 256 * MEBIBYTE),
                Math.clamp(processors / 2, 4, 16),
                ALL_FILES);
    }
}
