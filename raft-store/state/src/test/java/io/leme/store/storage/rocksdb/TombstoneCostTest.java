package io.leme.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.leme.store.base.Bytes;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.Table;
import io.leme.store.storage.memtable.MemTableBackend;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Counts what a read costs beside deleted rows: the entries that RocksDB passes, and the bytes
/// that the cursors allocate, which grow with each row of a memtable that they pass.
final class TombstoneCostTest {
    private static final int ROWS = 10_000;
    private static final int READS = 101;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @TempDir private Path root;
    private Backend backend;

    /// The counters belong to the thread, so any database gives access to them.
    private RocksDB counters;

    @BeforeEach
    void open() throws RocksDBException {
        backend = openBackend();
        counters = RocksDB.open(root.resolve("counters").toString());
        counters.setPerfLevel(PerfLevel.ENABLE_COUNT);
    }

    private Backend openBackend() {
        return new MemTableBackend(RocksBackend.open(root.resolve("state")), 16 << 20, () -> {});
    }

    @AfterEach
    void close() {
        counters.close();
        backend.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsThatWereDeletedAtOnceAreSkippedInEachLayer(boolean reverse) {
        put(0, ROWS + 2);
        backend.flush();
        // The snapshot keeps a compaction from dropping the tombstones.
        try (Snapshot _ = backend.snapshot()) {
            delete(1, ROWS + 1);
            assertCheap(reverse, 2, _ -> {});
            backend.drainToEngine();
            assertCheap(reverse, 2, _ -> {});
            backend.flush();
            assertCheap(reverse, 2, _ -> {});
        }
        backend.close();
        backend = openBackend();
        assertCheap(reverse, 2, _ -> {});
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aRunningQueueAndLockSkipTheirPast(boolean reverse, boolean drains) {
        put(0, ROWS + 1);
        delete(0, ROWS);
        assertCheap(reverse, 1, turn -> replace(ROWS + turn, ROWS + turn + 1, drains));

        int[] holders = new Random(1).ints(READS + 1, 0, ROWS).toArray();
        holders[0] = ROWS + READS;
        assertCheap(reverse, 1, turn -> replace(holders[turn], holders[turn + 1], drains));
    }

    private void replace(int old, int next, boolean drains) {
        delete(old, old + 1);
        put(next, next + 1);
        if (drains) {
            backend.drainToEngine();
        }
    }

    /// Checks the median, because the first read after a drain may pass all tombstones.
    private void assertCheap(boolean reverse, int rows, IntConsumer beforeRead) {
        PerfContext context = counters.getPerfContext();
        long[] entries = new long[READS];
        long[] bytes = new long[READS];
        for (int i = 0; i < READS; i++) {
            beforeRead.accept(i);
            context.reset();
            long before = THREADS.getCurrentThreadAllocatedBytes();
            int found = count(reverse);
            bytes[i] = THREADS.getCurrentThreadAllocatedBytes() - before;
            entries[i] =
                    context.getInternalKeySkippedCount() + context.getInternalDeleteSkippedCount();
            assertThat(found).isEqualTo(rows);
        }
        Arrays.sort(entries);
        Arrays.sort(bytes);
        assertThat(entries[READS / 2]).isLessThan(500);
        assertThat(bytes[READS / 2]).isLessThan(20_000);
    }

    private int count(boolean reverse) {
        int count = 0;
        try (Cursor cursor =
                reverse
                        ? backend.reverseCursor(Table.LIVE, Bytes.EMPTY, null)
                        : backend.cursor(Table.LIVE, Bytes.EMPTY, null)) {
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }

    private void put(int from, int until) {
        Batch batch = backend.newBatch();
        for (int i = from; i < until; i++) {
            batch.put(Table.LIVE, Bytes.fixed64(i), Bytes.EMPTY);
        }
        backend.write(batch);
    }

    private void delete(int from, int until) {
        Batch batch = backend.newBatch();
        for (int i = from; i < until; i++) {
            batch.delete(Table.LIVE, Bytes.fixed64(i));
        }
        backend.write(batch);
    }
}
