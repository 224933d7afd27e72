package io.leme.store.mvcc.compaction;

import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The row keys of `past` to which the events of one step of a sweep lead.
///
/// @param rows in key order, because the engine then finds the place of each from that of the last
/// @param next the first event that was not scanned, or the end if all were
record SweepScan(List<Bytes> rows, Bytes next) {
    private static final long MAX_READ_BYTES = 64L << 20;
    private static final long MAX_HELD_BYTES = StoreBudget.ofHeap().cacheBytes() / 4;
    private static final int ROW_OVERHEAD_BYTES = 120;

    interface RowOfEvent {
        /// Returns null for an event that leads to no row.
        @Nullable PastKey of(long revision, ByteBuffer event);
    }

    /// Scans at most `maxEvents` of the events from `from` (inclusive) to `end`.
    static SweepScan of(Reader state, Bytes from, Bytes end, int maxEvents, RowOfEvent rowOfEvent) {
        List<Bytes> rows = new ArrayList<>();
        Bytes next = end;
        long readBytes = 0;
        long heldBytes = 0;
        try (Cursor events = state.cursor(Table.REVISIONS, from, end)) {
            for (int scanned = 0; events.next(); scanned++) {
                if (scanned == maxEvents
                        || readBytes > MAX_READ_BYTES
                        || heldBytes > MAX_HELD_BYTES) {
                    next = events.key();
                    break;
                }
                ByteBuffer event = events.value();
                readBytes += event.remaining();
                PastKey row = rowOfEvent.of(EventRow.revisionOf(events.key()), event);
                if (row != null) {
                    rows.add(row.toRow());
                    heldBytes += ROW_OVERHEAD_BYTES + rows.getLast().length();
                }
            }
        }
        rows.sort(null);
        return new SweepScan(rows, next);
    }
}
