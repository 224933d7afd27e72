package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.ChangeCursor;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.OverlayCursor;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Iterates over a key range of [MemTable], and holds a reference to them until it is closed.
final class MemTableCursor implements ChangeCursor {
    private final MemTable rows;
    private final int rowCount;
    private final SortedIndex index;
    private final int[] sorted;
    private final boolean reverse;

    /// The places in `sorted` that have not been passed.
    private int first;

    private int end;
    private int row = MemTable.NONE;
    private boolean closed;

    /// The rows of `table` with `from <= key < until`.
    ///
    /// @param reverse whether they are read from the last to the first
    record Span(Table table, Bytes from, @Nullable Bytes until, boolean reverse) {}

    private MemTableCursor(MemTable rows, int rowCount, Span span) {
        this.rows = rows;
        this.rowCount = rowCount;
        this.index = rows.sortedIndex(span.table);
        this.sorted = index.upTo(rowCount);
        this.reverse = span.reverse;
        this.first = index.lowerBound(sorted, span.from);
        this.end = span.until == null ? sorted.length : index.lowerBound(sorted, span.until);
    }

    /// Returns a cursor over `below` and, hiding its rows, those of `span` as of the time when
    /// there were `rowCount` rows. The caller holds a reference to `rows`.
    static Cursor over(Cursor below, MemTable rows, int rowCount, Span span) {
        var changes = new MemTableCursor(rows, rowCount, span);
        if (changes.first >= changes.end) {
            return below;
        }
        rows.retain();
        return new OverlayCursor(changes, below, span.reverse);
    }

    @Override
    public boolean next() {
        row = MemTable.NONE;
        while (row == MemTable.NONE && first < end) {
            row = rows.asOf(sorted[reverse ? --end : first++], rowCount);
        }
        return row != MemTable.NONE;
    }

    @Override
    public boolean seek(Bytes target) {
        first = index.lowerBound(sorted, target);
        return next();
    }

    @Override
    public Bytes key() {
        return rows.key(row);
    }

    @Override
    public @Nullable ByteBuffer value() {
        return rows.value(row);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            rows.release();
        }
    }
}
