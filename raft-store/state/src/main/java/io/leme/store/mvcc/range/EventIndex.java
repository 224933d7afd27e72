package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Maps the keys of a range to their newest events at or before a revision. It may lack keys.
///
/// In a long history, finding a version through `past` takes a random read in each sorted run of
/// that table, and one more for its event. But keys that change often were last written shortly
/// before the revision, and a sequential scan of those events finds many of them at once.
///
/// Threads: any. It may be used with several views of one state, because events never change.
final class EventIndex {
    private static final int REVISIONS_PER_STEP = 1024;

    /// The scan ends after a step that finds fewer keys, because seeks in the table `past` would
    /// find them faster.
    private static final int MIN_KEYS_PER_STEP = 32;

    /// Limits the scan, because a client may read only the first page.
    private static final int MAX_EVENTS = 32 * REVISIONS_PER_STEP;

    /// About what an entry takes on the heap besides the bytes of its key and its row.
    private static final int ENTRY_OVERHEAD_BYTES = 192;

    private final KeyInterval range;
    private final long revision;
    private volatile Map<Bytes, Row> lastEvents = Map.of();
    private volatile boolean discarded;

    /// A row of `revs`.
    private record Row(Bytes key, Bytes value) {
        boolean isPut() {
            return !EventRow.isDelete(value.toBuffer());
        }
    }

    /// All lookups miss until [#fill] has returned.
    EventIndex(KeyInterval range, long revision) {
        this.range = range;
        this.revision = revision;
    }

    /// Whether `page` is this index's range or a later page of it.
    boolean covers(KeyInterval page, long pageRevision) {
        return pageRevision == revision
                && page.end().equals(range.end())
                && range.contains(page.from());
    }

    /// Scans ever older batches of revisions, until one has few new keys or a limit is reached. A
    /// compaction cannot make it return an outdated event, because it removes the oldest first.
    void fill(Reader rows, long maxBytes) {
        var scan = new Scan(rows, maxBytes);
        long until = revision + 1;
        while (until > 0 && !discarded && scan.step(until) >= MIN_KEYS_PER_STEP) {
            until -= REVISIONS_PER_STEP;
        }
        publish(scan.found);
    }

    private synchronized void publish(Map<Bytes, Row> found) {
        if (!discarded) {
            lastEvents = found;
        }
    }

    /// Frees the memory. All further lookups miss.
    synchronized void discard() {
        discarded = true;
        lastEvents = Map.of();
    }

    /// The version of `key` at the revision; null if the index lacks the key.
    ///
    /// @param key must have existed at the revision
    /// @param rows from which a separate value is read when it is needed
    @Nullable StoredVersion find(Bytes key, Reader rows) {
        Row event = lastEvents.get(key);
        return event == null ? null : EventRow.version(event.key, event.value.toBuffer(), rows);
    }

    private final class Scan {
        private final Reader rows;
        private final Map<Bytes, Row> found = new HashMap<>();
        private long freeBytes;
        private int scannedEvents;

        Scan(Reader rows, long maxBytes) {
            this.rows = rows;
            this.freeBytes = maxBytes;
        }

        /// Scans the batch of revisions below `until`, oldest first, because RocksDB reads ahead
        /// only in that order. Adds nothing if it reaches a limit, because the unread events may
        /// supersede those that it has read.
        ///
        /// @return the number of existing keys that were added
        long step(long until) {
            Bytes from = EventRow.firstOf(Math.max(0, until - REVISIONS_PER_STEP));
            Map<Bytes, Row> added = new HashMap<>();
            try (Cursor events = rows.scan(Table.REVISIONS, from, EventRow.firstOf(until))) {
                while (events.next()) {
                    ByteBuffer event = events.value();
                    Bytes key = EventRow.keyOf(event);
                    if (range.contains(key) && !found.containsKey(key)) {
                        var row = new Row(events.key(), Bytes.from(event));
                        Row replaced = added.put(key, row);
                        freeBytes -= heapBytes(key, row) - heapBytes(key, replaced);
                    }
                    if (++scannedEvents > MAX_EVENTS || freeBytes < 0) {
                        return 0;
                    }
                }
            }
            found.putAll(added);
            return added.values().stream().filter(Row::isPut).count();
        }

        private static int heapBytes(Bytes key, @Nullable Row row) {
            return row == null ? 0 : key.length() + row.value.length() + ENTRY_OVERHEAD_BYTES;
        }
    }
}
