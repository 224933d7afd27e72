package io.leme.store.storage.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.Table;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares cursors that jump over deleted rows with a sorted map, while rows are written and
/// drained, and while other cursors of older and newer snapshots find gaps.
final class TombstoneModelTest {
    private static final int KEYS = 900;
    private static final int STEPS = 250;

    @TempDir private Path root;

    private record State(Snapshot snapshot, NavigableMap<Bytes, Bytes> rows) {}

    @ParameterizedTest
    @CsvSource({"1, 300", "2, 20000", "3, 1000000"})
    void cursorsFindExactlyTheRowsOfTheirSnapshots(long seed, int memTableBytes) {
        var random = new Random(seed);
        NavigableMap<Bytes, Bytes> now = new TreeMap<>();
        List<State> old = new ArrayList<>();
        List<CompletableFuture<Void>> checks = new ArrayList<>();
        try (Backend backend =
                        new MemTableBackend(RocksBackend.open(root), memTableBytes, () -> {});
                ExecutorService readers = Executors.newFixedThreadPool(2)) {
            try {
                for (int step = 0; step < STEPS; step++) {
                    change(backend, now, random);
                    NavigableMap<Bytes, Bytes> rows = new TreeMap<>(now);
                    var state = new State(backend.snapshot(), rows);
                    var own = new Random(random.nextLong());
                    checks.add(
                            CompletableFuture.runAsync(() -> checkAndClose(state, own), readers));
                    old.add(new State(backend.snapshot(), rows));
                    if (old.size() > 6) {
                        checkAndClose(old.remove(random.nextInt(old.size())), random);
                    }
                    if (step % 100 == 99) {
                        backend.flush();
                    } else if (random.nextInt(25) == 0) {
                        backend.drainToEngine();
                    }
                }
                checks.forEach(CompletableFuture::join);
            } finally {
                old.forEach(state -> state.snapshot.close());
            }
        }
    }

    private static void change(Backend backend, NavigableMap<Bytes, Bytes> now, Random random) {
        Batch batch = backend.newBatch();
        var rows = new IndexedBatch(backend, batch);
        boolean many = random.nextInt(4) == 0;
        boolean deletes = random.nextInt(4) < (many ? 3 : 1);
        int first = random.nextInt(KEYS);
        int stride = 1 + random.nextInt(4) / 3;
        for (int i = random.nextInt(many ? 400 : 2); i >= 0; i--) {
            Bytes key = key((first + i * stride) % KEYS);
            if (deletes) {
                rows.delete(Table.LIVE, key);
                now.remove(key);
            } else {
                Bytes value = Bytes.fixed64(random.nextLong());
                rows.put(Table.LIVE, key, value);
                now.put(key, value);
            }
        }
        check(rows, now, random);
        rows.seal();
        backend.write(batch);
    }

    private static void checkAndClose(State state, Random random) {
        try (Snapshot snapshot = state.snapshot) {
            check(snapshot, state.rows, random);
        }
    }

    private static void check(Reader reader, NavigableMap<Bytes, Bytes> all, Random random) {
        for (ScanMode mode : ScanMode.values()) {
            int first = random.nextBoolean() ? 0 : random.nextInt(KEYS);
            Bytes from = key(first);
            Bytes until = random.nextBoolean() ? null : key(random.nextInt(first, KEYS));
            NavigableMap<Bytes, Bytes> rows =
                    until == null ? all.tailMap(from, true) : all.subMap(from, true, until, false);
            try (Cursor cursor = mode.open(reader, Table.LIVE, new RowRange(from, until))) {
                walk(cursor, rows, mode == ScanMode.REVERSE, random);
            }
        }
    }

    private static void walk(
            Cursor cursor, NavigableMap<Bytes, Bytes> rows, boolean reverse, Random random) {
        Bytes expected = reverse ? rows.lowerKey(key(KEYS)) : rows.ceilingKey(Bytes.EMPTY);
        boolean found = cursor.next();
        while (expected != null) {
            assertThat(found ? List.of(cursor.key(), Bytes.from(cursor.value())) : List.of())
                    .isEqualTo(List.of(expected, rows.get(expected)));
            Bytes target = key(random.nextInt(KEYS));
            boolean isAhead = (target.compareTo(expected) <= 0) == reverse;
            if (isAhead && random.nextInt(20) == 0) {
                found = reverse ? cursor.seekBelow(target) : cursor.seek(target);
                expected = reverse ? rows.lowerKey(target) : rows.ceilingKey(target);
            } else {
                found = cursor.next();
                expected = reverse ? rows.lowerKey(expected) : rows.higherKey(expected);
            }
        }
        assertThat(found).isFalse();
    }

    /// Every other key is the direct successor of the one before, as the borders of gaps are.
    private static Bytes key(int number) {
        Bytes even = Bytes.fixed64(number / 2);
        return number % 2 == 0 ? even : even.successor();
    }
}
