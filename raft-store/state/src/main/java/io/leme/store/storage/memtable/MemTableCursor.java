package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.ChangeCursor;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.OverlayCursor;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Iterates over a key range of one [SortedRun] of a [MemTable].
final class MemTableCursor implements ChangeCursor {
    /// Stepping over fewer deletions is cheaper than a seek in the layers below.
    private static final int MIN_SKIPPED = 4;

    private final MemTable rows;
    private final int rowCount;
    private final SortedRun run;
    private final boolean reverse;

    /// The places in `run` that have not been passed.
    private int first;

    private int end;
    private int row = MemTable.NONE;

    private MemTableCursor(
            MemTable rows, int rowCount, SortedRun run, RowRange range, ScanMode mode) {
        this.rows = rows;
        this.rowCount = rowCount;
        this.run = run;
        this.reverse = mode == ScanMode.REVERSE;
        this.first = run.lowerBound(range.from());
        this.end = run.lowerBound(range.until());
    }

    /// Returns a cursor over `below` and, hiding its rows, those of `range` as of the time when
    /// there were `rowCount` rows. The caller holds a reference to `rows` until it is closed.
    static Cursor over(
            Cursor below, MemTable rows, int rowCount, Table table, RowRange range, ScanMode mode) {
        Cursor merged = below;
        for (SortedRun run : rows.sortedIndex(table).upTo(rowCount)) {
            var changes = new MemTableCursor(rows, rowCount, run, range, mode);
            if (changes.first < changes.end) {
                merged = new OverlayCursor(changes, merged, changes.reverse);
            }
            if (run.lastRow() >= rowCount) {
                break;
            }
        }
        return merged;
    }

    @Override
    public boolean next() {
        row = MemTable.NONE;
        while (row == MemTable.NONE && first < end) {
            row = rows.asOf(run.row(reverse ? --end : first++), rowCount);
        }
        return row != MemTable.NONE;
    }

    @Override
    public boolean seek(Bytes target) {
        first = run.lowerBound(target);
        return next();
    }

    @Override
    public boolean seekBelow(Bytes target) {
        end = run.lowerBound(target);
        return next();
    }

    @Override
    public boolean skipDeletions() {
        if (run.lastRow() > rowCount) {
            // This reader sees other rows than those of the run.
            return false;
        }
        int place = reverse ? end : first - 1;
        int skipped = Math.min(Math.abs(run.joinDeletion(place, reverse) - place), end - first);
        if (skipped < MIN_SKIPPED) {
            return false;
        }
        if (reverse) {
            end -= skipped - 1;
        } else {
            first += skipped - 1;
        }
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
    public boolean isDeletion() {
        return rows.isDeletion(row);
    }
}
