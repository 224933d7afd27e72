package io.leme.store.storage.memtable;

import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;

/// The kinds of cursors of a [Reader].
enum ScanMode {
    FORWARD,
    READ_AHEAD,
    REVERSE;

    Cursor open(Reader rows, Table table, RowRange range) {
        return switch (this) {
            case FORWARD -> rows.cursor(table, range.from(), range.until());
            case READ_AHEAD -> rows.scan(table, range.from(), range.until());
            case REVERSE -> rows.reverseCursor(table, range.from(), range.until());
        };
    }

    /// The part of `range` that a cursor passes before it reaches `other`.
    RowRange before(RowRange range, RowRange other) {
        return this == REVERSE ? range.above(other) : range.below(other);
    }

    /// The part of `range` that is left when a cursor has passed `other`.
    RowRange after(RowRange range, RowRange other) {
        return this == REVERSE ? range.below(other) : range.above(other);
    }
}
