package io.leme.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.leme.store.base.Ticker;
import io.leme.store.storage.Table;
import io.leme.store.storage.space.FreeSpace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class ManualCompactionTest {
    private static final String SIZE = "rocksdb.live-sst-files-size";
    private static final int VALUES = 20;
    private static final int VALUE_BYTES = 1 << 20;
    private static final long BYTES = (long) VALUES * VALUE_BYTES;

    @TempDir private Path directory;

    private record Opened(
            RocksOptions options,
            RocksDB database,
            ColumnFamilies families,
            ManualCompaction compaction) {}

    @BeforeEach
    void needFreeSpace() {
        assumeThat(FreeSpace.of(directory).freeBytes())
                .as("free disk space")
                .isGreaterThan(5L << 30);
    }

    @Test
    void anAbortedReclaimIsNoFailureAndTheNextOneFreesTheSpace() throws Throwable {
        open(
                true,
                Ticker.SYSTEM,
                opened -> {
                    RocksDB database = opened.database();
                    ColumnFamilyHandle values = opened.families().of(Table.VALUES);
                    database.abortAllCompactions();
                    flushAndDeleteValues(database, opened.families());

                    opened.compaction().reclaim(Table.VALUES, BYTES);
                    assertThat(database.getLongProperty(values, SIZE)).isGreaterThan(BYTES / 2);

                    database.resumeAllCompactions();
                    opened.compaction().reclaim(Table.VALUES, BYTES);
                    assertThat(database.getLongProperty(values, SIZE)).isLessThan(VALUE_BYTES);
                });
    }

    @Test
    void aDefragmentationThatResumesCompactionsLimitsTheRateBeforeTheNextCheck() throws Throwable {
        Thread test = Thread.currentThread();
        var checks = new Semaphore(0);
        Ticker holdingChecks =
                () -> {
                    if (!test.equals(Thread.currentThread())) {
                        checks.acquireUninterruptibly();
                    }
                    return 0;
                };
        try {
            open(
                    false,
                    holdingChecks,
                    opened -> {
                        RateLimiter rate = opened.options().writeRate();
                        long unlimited = rate.getBytesPerSecond();

                        opened.compaction().run();

                        assertThat(rate.getBytesPerSecond())
                                .isLessThan(unlimited)
                                .isLessThan(FreeSpace.of(directory).freeBytes() / 2);
                    });
        } finally {
            checks.release();
        }
    }

    private void open(boolean compactsAtOpen, Ticker ticker, ThrowingConsumer<Opened> test)
            throws Throwable {
        List<Table> tables = List.of(Table.values());
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (var options = new RocksOptions(RocksSettings.DEFAULT, compactsAtOpen);
                var database =
                        RocksDB.open(
                                options.database(),
                                directory.toString(),
                                ColumnFamilies.descriptors(tables, options),
                                handles);
                var families = new ColumnFamilies(database, options, tables, handles);
                var guard =
                        new CompactionGuard(
                                database,
                                families,
                                options,
                                new RocksFailures(),
                                directory,
                                ticker);
                var compaction = new ManualCompaction(database, families, directory, guard)) {
            test.accept(new Opened(options, database, families, compaction));
        }
    }

    private static void flushAndDeleteValues(RocksDB database, ColumnFamilies families)
            throws RocksDBException {
        var random = new Random(1);
        byte[] value = new byte[VALUE_BYTES];
        for (byte key = 0; key < VALUES; key++) {
            random.nextBytes(value);
            database.put(families.of(Table.VALUES), new byte[] {key}, value);
        }
        try (var wait = new FlushOptions().setWaitForFlush(true)) {
            families.flush(wait);
        }
        for (byte key = 0; key < VALUES; key++) {
            database.delete(families.of(Table.VALUES), new byte[] {key});
        }
    }
}
