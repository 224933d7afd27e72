package io.leme.store.storage;

import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A batch that can be read as if it were already written (RocksDB: WriteBatchWithIndex). Its
/// changes hide the rows of the backend. Used by the apply thread only.
///
/// [#seal] adds the changes to the batch, once for each key. Rows that are not read before the
/// batch is written can be added directly with [#append], which does not index them.
public final class IndexedBatch implements Reader {
    private final Reader written;
    private final Batch batch;

    /// The changes by key, in a sorted map as soon as a cursor over the table was opened.
    private final Map<Table, Map<Bytes, Change>> changes = new EnumMap<>(Table.class);

    /// @param value null for a deletion
    private record Change(@Nullable ByteSource value) {
        @Nullable Bytes bytes() {
            return value == null ? null : value.toBytes();
        }
    }

    /// @param written the rows below the changes
    /// @param batch receives the changes with [#seal]
    public IndexedBatch(Reader written, Batch batch) {
        this.written = written;
        this.batch = batch;
    }

    /// Writes the rows so far to free their memory, if the batch is a [SplitBatch]. The changes of
    /// [Table#META] stay, because one may be that of the format.
    public void writePart() {
        if (!(batch instanceof SplitBatch parts)) {
            return;
        }
        changes.forEach((table, rows) -> {
            if (table != Table.META) {
                rows.forEach((key, change) -> {
                    parts.replaces(table, key, written.get(table, key));
                    seal(table, key, change.value);
                });
                rows.clear();
            }
        });
        parts.writePart();
    }

    /// Adds all changes to the batch. No changes may follow.
    public void seal() {
        changes.forEach(
                (table, rows) -> rows.forEach((key, change) -> seal(table, key, change.value)));
    }

    private void seal(Table table, Bytes key, @Nullable ByteSource value) {
        if (value == null) {
            batch.delete(table, key);
        } else {
            batch.put(table, key, value);
        }
    }

    public void put(Table table, Bytes key, ByteSource value) {
        changesOf(table).put(key, new Change(value));
    }

    public void delete(Table table, Bytes key) {
        changesOf(table).put(key, new Change(null));
    }

    /// Puts a new row that is not read before the batch is written.
    public void append(Table table, Bytes key, ByteSource value) {
        if (batch instanceof SplitBatch parts) {
            parts.replaces(table, key, null);
        }
        batch.put(table, key, value);
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        Change change = changes.getOrDefault(table, Map.of()).get(key);
        return change != null ? change.bytes() : written.get(table, key);
    }

    /// Iterates over the rows including the current changes. The caller must not change the table
    /// while the cursor is open.
    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        return overlay(changesIn(table, from, until), written.cursor(table, from, until), false);
    }

    @Override
    public Cursor reverseCursor(Table table, Bytes from, @Nullable Bytes until) {
        Cursor below = written.reverseCursor(table, from, until);
        return overlay(changesIn(table, from, until).descendingMap(), below, true);
    }

    private NavigableMap<Bytes, Change> changesIn(Table table, Bytes from, @Nullable Bytes until) {
        NavigableMap<Bytes, Change> tail = sortedChangesOf(table).tailMap(from, true);
        if (until == null) {
            return tail;
        }
        return from.compareTo(until) < 0 ? tail.headMap(until, false) : new TreeMap<>();
    }

    private static Cursor overlay(Map<Bytes, Change> sorted, Cursor below, boolean reverse) {
        return sorted.isEmpty()
                ? below
                : new OverlayCursor(
                        new SortedChanges(sorted.entrySet().iterator()), below, reverse);
    }

    private static final class SortedChanges implements ChangeCursor {
        private final Iterator<Map.Entry<Bytes, Change>> rows;
        private Map.@Nullable Entry<Bytes, Change> row;

        SortedChanges(Iterator<Map.Entry<Bytes, Change>> rows) {
            this.rows = rows;
        }

        @Override
        public boolean next() {
            row = rows.hasNext() ? rows.next() : null;
            return row != null;
        }

        @Override
        public Bytes key() {
            return Objects.requireNonNull(row).getKey();
        }

        @Override
        public @Nullable ByteBuffer value() {
            Bytes value = Objects.requireNonNull(row).getValue().bytes();
            return value == null ? null : value.toBuffer();
        }

        @Override
        public boolean isDeletion() {
            return Objects.requireNonNull(row).getValue().value == null;
        }
    }

    private NavigableMap<Bytes, Change> sortedChangesOf(Table table) {
        if (changesOf(table) instanceof NavigableMap<Bytes, Change> sorted) {
            return sorted;
        }
        NavigableMap<Bytes, Change> sorted = new TreeMap<>(changesOf(table));
        changes.put(table, sorted);
        return sorted;
    }

    private Map<Bytes, Change> changesOf(Table table) {
        return changes.computeIfAbsent(table, _ -> new HashMap<>(2));
    }
}
