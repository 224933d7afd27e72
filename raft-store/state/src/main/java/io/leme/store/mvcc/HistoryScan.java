package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads events in the order of their revisions, for watchers that catch up. One call is bounded by
/// the rows that it scans and by the bytes that it collects, and always ends with a complete
/// revision.
final class HistoryScan {
    private static final int MAX_SCANNED_ROWS = 100_000;

    /// Limits the unselected events of one call, so that the caller can index the keys of a short
    /// run of revisions and skip that run next time.
    private static final int MAX_SKIPPED_ROWS = 512;

    private static final long MAX_COLLECTED_BYTES =
            Math.min(8 << 20, StoreBudget.ofHeap().watchHubBytes());

    /// Limits the previous values of one revision, which take as much again when they are encoded.
    private static final long MAX_PREVIOUS_BYTES =
            Math.min(MemoryLimit.MAX_BYTES, StoreBudget.ofHeap().totalBytes() / 6);

    private final Reader rows;
    private final KeyReader keys;
    private final Predicate<Bytes> filter;
    private final boolean withPrevious;
    private final long compactRevision;

    private final List<RevisionEvents> found = new ArrayList<>();
    private List<Event> events = new ArrayList<>();
    private long revision;
    private int scannedRows;
    private int skippedRows;
    private long collectedBytes;

    /// The size of the previous values of the current revision.
    private long previousBytes;

    HistoryScan(Reader rows, Predicate<Bytes> filter, boolean withPrevious, long compactRevision) {
        this.rows = rows;
        this.keys = new KeyReader(rows);
        this.filter = filter;
        this.withPrevious = withPrevious;
        this.compactRevision = compactRevision;
    }

    /// `from` and `to` are inclusive.
    ReadView.History run(long from, long to, int maxRevisions) {
        revision = from;
        Bytes start = EventRow.firstOf(from);
        Bytes end = EventRow.firstOf(to + 1);
        try (Cursor cursor = rows.cursor(Table.REVISIONS, start, end)) {
            while (cursor.next()) {
                Bytes rowKey = cursor.key();
                long next = EventRow.revisionOf(rowKey);
                if (next != revision) {
                    closeRevision();
                    if (isFull(maxRevisions)) {
                        return new ReadView.History(found, next - 1);
                    }
                    revision = next;
                }
                scanEvent(rowKey, cursor.value());
            }
        }
        closeRevision();
        return new ReadView.History(found, to);
    }

    private boolean isFull(int maxRevisions) {
        return found.size() >= maxRevisions
                || scannedRows >= MAX_SCANNED_ROWS
                || skippedRows >= MAX_SKIPPED_ROWS
                || collectedBytes >= MAX_COLLECTED_BYTES;
    }

    private void closeRevision() {
        if (!events.isEmpty()) {
            found.add(new RevisionEvents(revision, events, previousBytes > MAX_PREVIOUS_BYTES));
            previousBytes = 0;
            events = new ArrayList<>();
        }
    }

    private void scanEvent(Bytes rowKey, ByteBuffer row) {
        scannedRows++;
        Bytes key = EventRow.keyOf(row);
        if (!filter.test(key)) {
            skippedRows++;
            return;
        }
        var kind = EventRow.isDelete(row) ? Event.Kind.DELETE : Event.Kind.PUT;
        VersionedKeyValue kv = EventRow.version(rowKey, row, rows).toKeyValue(key);
        collectedBytes += MemoryLimit.ofRead(key, kv.value().length());
        events.add(new Event(kind, kv, withPrevious ? previous(kind, kv) : Optional.empty()));
    }

    /// The key-value before the event. It is missing when the previous revision is compacted, and
    /// for a put that creates the key.
    private Optional<VersionedKeyValue> previous(Event.Kind kind, VersionedKeyValue kv) {
        boolean creates = kind == Event.Kind.PUT && kv.createRevision() == revision;
        if (creates || revision - 1 < compactRevision || previousBytes > MAX_PREVIOUS_BYTES) {
            return Optional.empty();
        }
        StoredVersion before = keys.superseded(kv.key(), revision);
        if (before == null) {
            return Optional.empty();
        }
        collectedBytes += before.value().length();
        previousBytes += MemoryLimit.ofRead(kv.key(), before.valueBytes());
        return Optional.of(before.toKeyValue(kv.key()));
    }
}
