package io.leme.store.storage.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Interleavings;
import io.leme.store.base.Bytes;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.RowCache;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The writer, a reader and the drain thread meet in the memtables. Each batch writes its number to
/// the same two rows.
@Tag("interleavings")
final class MemTableInterleavingTest {
    private static final long ONE_BATCH = 1;
    private static final long ALL_BATCHES = 1 << 20;

    @TempDir private Path directory;

    @Test
    void aSnapshotKeepsItsRowsWhileTheyAreReplaced() {
        on(() -> new Rows(directory, ALL_BATCHES).write().takeSnapshot())
                .thread(Rows::write)
                .thread(Rows::read)
                .explore(40);
    }

    @Test
    void aReaderSeesAWholeBatchWhileMemTablesAreDrainedAndReused() {
        on(() -> new Rows(directory, ONE_BATCH).write().rotate())
                .thread(rows -> rows.write().write())
                .thread(rows -> rows.takeSnapshot().read())
                .explore(50);
    }

    private static Interleavings<Rows> on(Supplier<Rows> rows) {
        return Interleavings.of(rows)
                .ignoring(HeapBackend.class, Bytes.class, Table.class, KeyPrefixSort.class)
                // The checker would visit each element of the large arrays, and knows no views of
                // byte arrays.
                .ignoringMethods(
                        MemTable.class, "<init>", "store", "value", "isDeletion", "keyLength")
                .ignoring(RowCache.class)
                .observing(SortedIndex.class)
                .stop(Rows::close)
                .check(Rows::check);
    }

    private static final class Rows {
        private final Bytes first = Bytes.utf8("a");
        private final Bytes second = Bytes.utf8("b");
        private final Path directory;
        private final MemTableBackend backend;
        private final List<Bytes> seen = new ArrayList<>();
        private int written;
        private int writtenBeforeSnapshot;
        private int writtenAfterSnapshot;
        private Snapshot snapshot;

        Rows(Path directory, long memTableBytes) {
            this.directory = directory;
            this.backend =
                    new MemTableBackend(HeapBackend.open(directory), memTableBytes, () -> {});
        }

        Rows write() {
            Bytes number = Bytes.utf8(Integer.toString(written + 1));
            Batch batch = backend.newBatch();
            batch.put(Table.LIVE, first, number);
            batch.put(Table.LIVE, second, number);
            backend.write(batch);
            written++;
            return this;
        }

        /// Makes a full memtable immutable, so that readers have to look below the active one.
        Rows rotate() {
            backend.newBatch();
            return this;
        }

        Rows takeSnapshot() {
            writtenBeforeSnapshot = written;
            snapshot = backend.snapshot();
            writtenAfterSnapshot = written;
            return this;
        }

        /// Reads in all three ways. The cursor outlives the snapshot.
        void read() {
            seen.add(snapshot.get(Table.LIVE, first));
            seen.add(snapshot.inMemory().get(Table.LIVE, second));
            try (Cursor cursor = snapshot.cursor(Table.LIVE, Bytes.EMPTY, null)) {
                snapshot.close();
                while (cursor.next()) {
                    seen.add(Bytes.from(cursor.value()));
                }
            }
        }

        void close() {
            snapshot.close();
            backend.close();
        }

        void check() {
            HeapBackend engine = HeapBackend.open(directory);
            assertThat(directory.resolve("tables").toFile().delete()).isTrue();
            assertThat(engine.get(Table.LIVE, second).toUtf8()).isEqualTo("" + written);
            assertThat(seen).hasSize(4).doesNotContainNull().containsOnly(seen.getFirst());
            assertThat(Integer.parseInt(seen.getFirst().toUtf8()))
                    .isBetween(writtenBeforeSnapshot, writtenAfterSnapshot + 1);
        }
    }
}
