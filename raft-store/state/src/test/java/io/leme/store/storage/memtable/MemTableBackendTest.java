package io.leme.store.storage.memtable;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the way of rows from memory to the engine must not change.
final class MemTableBackendTest {
    private static final int KEYS = 60;
    private static final int FEW_BYTES = 2_000;

    @TempDir private Path root;

    /// An instant, and what it has to hold.
    private record Kept(Snapshot snapshot, NavigableMap<Bytes, Bytes> rows) {}

    @Test
    void instantsStayAsTheyWereWhileRowsMoveOn() {
        Random random = new Random(11);
        NavigableMap<Bytes, Bytes> now = new TreeMap<>();
        Deque<Kept> kept = new ArrayDeque<>();
        try (Backend backend = open(FEW_BYTES, () -> {})) {
            for (int step = 0; step < 3_000; step++) {
                backend.write(changes(backend, random, now));
                kept.add(new Kept(backend.snapshot(), new TreeMap<>(now)));
                if (kept.size() > random.nextInt(12)) {
                    Kept oldest = kept.remove();
                    check(oldest, random);
                    oldest.snapshot.close();
                }
                if (random.nextInt(200) == 0) {
                    try (Snapshot drained = backend.drainToEngine().snapshot()) {
                        check(new Kept(drained, now), random);
                    }
                }
            }
            kept.forEach(each -> each.snapshot.close());
        }
    }

    private static Batch changes(Backend backend, Random random, NavigableMap<Bytes, Bytes> now) {
        Batch batch = backend.newBatch();
        for (int i = random.nextInt(6); i >= 0; i--) {
            Bytes key = key(random.nextInt(KEYS));
            if (random.nextInt(3) == 0) {
                batch.delete(Table.LIVE, key);
                now.remove(key);
            } else {
                Bytes value = text("value " + random.nextInt(1_000_000));
                batch.put(Table.LIVE, key, value);
                now.put(key, value);
            }
            batch.put(Table.PAST, key, text("of another table"));
        }
        return batch;
    }

    private static void check(Kept kept, Random random) {
        Bytes from = key(random.nextInt(KEYS));
        Bytes until = key(random.nextInt(KEYS));
        assertThat(rows(kept.snapshot, Bytes.EMPTY, null)).isEqualTo(kept.rows);
        assertSingleReads(kept.snapshot, kept.rows);
        assertThat(rows(kept.snapshot, from, null)).isEqualTo(kept.rows.tailMap(from));
        if (from.compareTo(until) < 0) {
            assertThat(rows(kept.snapshot, from, until)).isEqualTo(kept.rows.subMap(from, until));
        }
        assertThat(kept.snapshot.get(Table.LIVE, from)).isEqualTo(kept.rows.get(from));
    }

    private static void assertSingleReads(Snapshot snapshot, NavigableMap<Bytes, Bytes> rows) {
        Reader reader = snapshot.inMemory();
        for (int i = 0; i < KEYS; i++) {
            assertThat(reader.get(Table.LIVE, key(i))).isEqualTo(rows.get(key(i)));
        }
    }

    private static void writeEverywhere(Backend backend, int number) {
        Batch batch = backend.newBatch();
        for (int i = 0; i < KEYS; i += 1 + number % 3) {
            batch.put(Table.LIVE, key(i), text("batch " + number));
        }
        batch.put(Table.META, text("last"), text("batch " + number));
        batch.put(Table.LIVE, key(0), text("batch " + number));
        backend.write(batch);
    }

    @Test
    void theWriterWaitsWhenRowsDoNotMoveOn() throws Exception {
        CountDownLatch mayMoveOn = new CountDownLatch(1);
        try (Backend backend = open(FEW_BYTES, () -> await(mayMoveOn))) {
            CompletableFuture<Void> writer =
                    CompletableFuture.runAsync(() -> {
                        for (int i = 0; i < 1_000; i++) {
                            writeEverywhere(backend, i);
                        }
                    });

            assertThatThrownBy(() -> writer.get(200, MILLISECONDS))
                    .isInstanceOf(TimeoutException.class);

            mayMoveOn.countDown();
            writer.get(2, MINUTES);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void rowsThatAreLeftAloneMoveOnToo() throws Exception {
        CountDownLatch moved = new CountDownLatch(1);
        try (Backend backend = open(1 << 20, moved::countDown)) {
            writeEverywhere(backend, 1);

            assertThat(moved.await(2, MINUTES)).isTrue();
        }
    }

    @Test
    void anEngineThatFailsIsNoticedByTheNextWriter() {
        Backend engine = HeapBackend.open(root);
        MemTableBackend backend = new MemTableBackend(engine, FEW_BYTES, () -> {});
        writeEverywhere(backend, 1);
        backend.fail(new StorageException("the disk is gone"));

        assertThatThrownBy(backend::newBatch).isInstanceOf(StorageException.class);
        assertThatThrownBy(backend::flush).isInstanceOf(StorageException.class);
        backend.close();
    }

    private Backend open(long bytes, Runnable moved) {
        return new MemTableBackend(HeapBackend.open(root), bytes, moved);
    }

    private static NavigableMap<Bytes, Bytes> rows(Reader reader, Bytes from, Bytes until) {
        NavigableMap<Bytes, Bytes> rows = new TreeMap<>();
        try (Cursor cursor = reader.cursor(Table.LIVE, from, until)) {
            while (cursor.next()) {
                rows.put(cursor.key(), Bytes.from(cursor.value()));
            }
        }
        return rows;
    }

    private static Bytes key(int number) {
        return text("key/%04d".formatted(number));
    }

    private static Bytes text(String text) {
        return Bytes.utf8(text);
    }
}
