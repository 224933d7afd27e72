package io.leme.store.apply;

import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.command.MetaChange.BeginTimeline;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;

/// The id from the last [BeginTimeline] that had an effect: key `timeline` of [Table#META], 8
/// bytes.
public final class TimelineRow {
    /// The timeline of a state without the row.
    public static final long NONE = 0;

    private static final Bytes KEY = Bytes.utf8("timeline");

    private TimelineRow() {}

    public static long read(Reader rows) {
        Bytes row = rows.get(Table.META, KEY);
        return row == null ? NONE : new ByteInput(row).fixed64();
    }

    static void begin(IndexedBatch rows, BeginTimeline begin) {
        if (read(rows) == begin.previous()) {
            rows.put(Table.META, KEY, Bytes.fixed64(begin.id()));
        }
    }

    /// For a state that leaves its cluster, and so its history.
    static void clear(IndexedBatch rows) {
        rows.delete(Table.META, KEY);
    }
}
