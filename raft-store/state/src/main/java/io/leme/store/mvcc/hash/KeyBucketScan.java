package io.leme.store.mvcc.hash;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.hash.OldVersionBatch.Version;
import io.leme.store.mvcc.range.KeyCursor;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads the key space as the rows that an etcd with the same history has in its bucket `key`, in
/// the order of their revisions.
///
/// Versions at or below the compact revision are stored by key and have to be sorted first: as many
/// at a time as fit into a part of the heap, with one scan over all keys for each such batch.
///
/// etcd and its tools take the revision from the last row. So a revision without events, to which a
/// restore has bumped, is a row too: the deletion of the empty key, which no client can see.
public final class KeyBucketScan {
    private final Reader rows;
    private final StatePosition position;
    private final KeyReader keys;
    private final long maxSortBytes;

    /// The old versions of [#all] are kept for its next call if they fit into one batch.
    private @Nullable List<Version> onlyBatch;

    public KeyBucketScan(Reader rows, StatePosition position) {
        this(rows, position, StoreBudget.ofHeap().rangeBytes());
    }

    KeyBucketScan(Reader rows, StatePosition position, long maxSortBytes) {
        this.rows = rows;
        this.position = position;
        this.keys = new KeyReader(rows);
        this.maxSortBytes = maxSortBytes;
    }

    /// Visits all rows: the versions that are visible at the compact revision, the deletions of
    /// that revision, and all later events.
    public void all(Consumer<KeyBucketRow> visitor) {
        long compacted = position.compactRevision();
        if (onlyBatch == null) {
            onlyBatch = oldVersions(compacted, true, visitor);
        } else {
            OldVersionGroup.visit(rows, onlyBatch, visitor);
        }
        if (compacted > StatePosition.FRESH.revision() && !hasEvents(compacted)) {
            visitor.accept(KeyBucketRow.deletion(compacted, 0, Bytes.EMPTY));
        }
        events(position.revision(), visitor);
    }

    /// Visits the rows that etcd's HashKV covers. Of the versions at or below the compact revision,
    /// etcd takes those that are still visible at `revision`, or all if no key exists then.
    void hashed(long revision, Consumer<KeyBucketRow> visitor) {
        var _ =
                oldVersions(
                        hasKeys(revision) ? revision : position.compactRevision(), false, visitor);
        events(revision, visitor);
    }

    private boolean hasKeys(long revision) {
        try (KeyCursor visible = keys.at(KeyInterval.EVERYTHING, revision)) {
            return visible.next();
        }
    }

    private boolean hasEvents(long revision) {
        try (Cursor events = eventsOf(revision)) {
            return events.next();
        }
    }

    private Cursor eventsOf(long revision) {
        return rows.cursor(
                Table.REVISIONS, EventRow.firstOf(revision), EventRow.firstOf(revision + 1));
    }

    /// Visits the events above the compact revision, up to `last`.
    private void events(long last, Consumer<KeyBucketRow> visitor) {
        long previous = Math.max(StatePosition.FRESH.revision(), position.compactRevision());
        try (Cursor events = rows.scan(Table.REVISIONS, EventRow.firstOf(previous + 1), null)) {
            while (events.next()) {
                long revision = EventRow.revisionOf(events.key());
                bump(previous, revision - 1, last, visitor);
                if (revision > last) {
                    return;
                }
                visitor.accept(event(events.key(), events.value()));
                previous = revision;
            }
        }
        bump(previous, position.revision(), last, visitor);
    }

    /// Visits the row that stands for the revisions without events from `previous` to `bumped`.
    private static void bump(
            long previous, long bumped, long last, Consumer<KeyBucketRow> visitor) {
        if (previous < bumped && bumped <= last) {
            visitor.accept(KeyBucketRow.deletion(bumped, 0, Bytes.EMPTY));
        }
    }

    private KeyBucketRow event(Bytes rowKey, ByteBuffer event) {
        Bytes key = EventRow.keyOf(event);
        StoredVersion version = EventRow.version(rowKey, event, rows);
        return EventRow.isDelete(event)
                ? KeyBucketRow.deletion(version.mod(), version.sub(), key)
                : KeyBucketRow.put(key, version);
    }

    /// Visits the versions at or below the compact revision that are visible at `visibleAt`.
    ///
    /// @return the versions if they were one batch
    private @Nullable List<Version> oldVersions(
            long visibleAt, boolean withDeletions, Consumer<KeyBucketRow> visitor) {
        if (position.compactRevision() <= 0) {
            return List.of();
        }
        Version last = null;
        while (true) {
            var batch = new OldVersionBatch(maxSortBytes, last);
            addCurrent(batch);
            addSuperseded(visibleAt, batch);
            if (withDeletions) {
                addDeletions(batch);
            }
            List<Version> sorted = batch.sorted();
            OldVersionGroup.visit(rows, sorted, visitor);
            if (batch.isLast()) {
                return last == null ? sorted : null;
            }
            last = sorted.getLast();
        }
    }

    private void addCurrent(OldVersionBatch batch) {
        try (Cursor live = rows.cursor(Table.LIVE, Bytes.EMPTY, null)) {
            for (long place = 0; live.next(); place++) {
                ByteBuffer row = live.value();
                var header = StoredVersion.header(row.duplicate());
                long mod = header.varint();
                if (mod <= position.compactRevision() && batch.accepts(mod, header.varint())) {
                    batch.add(
                            located(
                                    live.key(),
                                    StoredVersion.of(row, rows),
                                    Version.CURRENT,
                                    place));
                }
            }
        }
    }

    private void addSuperseded(long visibleAt, OldVersionBatch batch) {
        try (Cursor past = rows.scan(Table.PAST, Bytes.EMPTY, null)) {
            while (past.next()) {
                if (PastKey.supersededAtOf(past.key()) <= visibleAt) {
                    continue;
                }
                ByteBuffer row = past.value();
                long mod = PastRow.modOf(row);
                if (mod <= position.compactRevision() && batch.accepts(mod, PastRow.subOf(row))) {
                    PastKey key = PastKey.of(past.key());
                    batch.add(
                            located(key.key(), PastRow.version(row, rows), key.supersededAt(), 0));
                }
            }
        }
    }

    /// Adds the deletions of the compact revision, which a watch from that revision receives.
    private void addDeletions(OldVersionBatch batch) {
        long compacted = position.compactRevision();
        try (Cursor events = eventsOf(compacted)) {
            while (events.next()) {
                long sub = EventRow.subOf(events.key());
                ByteBuffer event = events.value();
                if (EventRow.isDelete(event) && batch.accepts(compacted, sub)) {
                    batch.add(
                            new Version(
                                    compacted, sub, EventRow.keyOf(event), Version.DELETION, 0, 0));
                }
            }
        }
    }

    private static Version located(
            Bytes key, StoredVersion version, long supersededAt, long place) {
        int valueBytes = KeyBucketRow.messageBytes(key, version);
        return new Version(version.mod(), version.sub(), key, supersededAt, place, valueBytes);
    }
}
