package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ChangePage.StampedEvent;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Reads one page of changes from a view.
public final class ChangeScan {
    /// Ends a page whose rows are few but large, as those of format 1 can be.
    private static final long MAX_SCANNED_BYTES = 64L << 20;

    private final ReadView view;
    private final Reader rows;
    private final Stamps stamps;
    private final ChangeQuery query;
    private final KeyUnion keys;
    private final LongPredicate hasRoom;

    private final List<StampedEvent> changes = new ArrayList<>();
    private @Nullable EventPosition next;
    private long bytes;
    private long scanned;
    private long scannedBytes;

    private ChangeScan(ReadView view, ChangeQuery query, LongPredicate hasRoom) {
        this.view = view;
        this.rows = view.rows();
        this.stamps = new Stamps(view);
        this.query = query;
        this.keys = new KeyUnion(query.keys());
        this.hasRoom = hasRoom;
    }

    /// A page looks at one event at least, so a caller always makes progress.
    ///
    /// @param hasRoom whether a page with so many bytes of keys and values may grow
    /// @throws StoreErrorException when a requested revision is compacted or in the future
    public static ChangePage read(ReadView view, ChangeQuery query, LongPredicate hasRoom) {
        var scan = new ChangeScan(view, query, hasRoom);
        scan.run(scan.lowest(), scan.highest());
        return new ChangePage(scan.changes, scan.next, scan.scanned);
    }

    /// The compact revision itself is left out, because the versions that it replaced are gone.
    private EventPosition lowest() {
        ChangeQuery.Revisions asked = query.revisions();
        EventPosition start = asked.newestFirst() ? null : asked.start();
        if (start == null && asked.from() == 0) {
            return new EventPosition(view.compactRevision() + 1, 0);
        }
        EventPosition lowest =
                start != null && start.revision() >= asked.from()
                        ? start
                        : new EventPosition(asked.from(), 0);
        if (lowest.revision() <= view.compactRevision()) {
            throw new StoreErrorException(StoreError.COMPACTED);
        }
        return lowest;
    }

    private EventPosition highest() {
        ChangeQuery.Revisions asked = query.revisions();
        view.requireReadable(asked.to());
        long to = asked.to() == 0 ? view.revision() : asked.to();
        EventPosition start = asked.newestFirst() ? asked.start() : null;
        return start != null && start.revision() <= to
                ? start
                : new EventPosition(to, Long.MAX_VALUE);
    }

    /// Both positions are inclusive.
    private void run(EventPosition lowest, EventPosition highest) {
        if (lowest.revision() > highest.revision()) {
            return;
        }
        if (query.keys().size() > 1 || !query.keys().getFirst().isSingle()) {
            scan(lowest, highest);
            return;
        }
        LongPredicate scanRevision =
                revision -> {
                    scan(
                            revision == lowest.revision() ? lowest : new EventPosition(revision, 0),
                            revision == highest.revision()
                                    ? highest
                                    : new EventPosition(revision, Long.MAX_VALUE));
                    return next == null;
                };
        var revisions =
                new KeyRevisions(
                        rows,
                        query.keys().getFirst().from(),
                        lowest.revision(),
                        highest.revision(),
                        scanRevision);
        if (query.revisions().newestFirst()) {
            revisions.visitNewestFirst();
        } else {
            revisions.visitOldestFirst();
        }
    }

    private void scan(EventPosition lowest, EventPosition highest) {
        Bytes from = lowest.toRowKey();
        Bytes until = highest.toRowKey().successor();
        try (Cursor events =
                query.revisions().newestFirst()
                        ? rows.reverseCursor(Table.REVISIONS, from, until)
                        : rows.cursor(Table.REVISIONS, from, until)) {
            while (events.next()) {
                if (scanned > 0 && isFull()) {
                    next = EventPosition.of(events.key());
                    return;
                }
                ByteBuffer row = events.value();
                scanned++;
                scannedBytes += row.remaining();
                Bytes key = EventRow.keyOf(row);
                if (keys.contains(key)) {
                    add(key, events.key(), row);
                }
            }
        }
    }

    private boolean isFull() {
        ChangeQuery.Limits limits = query.limits();
        return changes.size() >= limits.count()
                || bytes >= limits.bytes()
                || scanned >= limits.scanned()
                || scannedBytes >= MAX_SCANNED_BYTES
                || !hasRoom.test(bytes);
    }

    private void add(Bytes key, Bytes rowKey, ByteBuffer row) {
        Event.Kind kind = EventRow.isDelete(row) ? Event.Kind.DELETE : Event.Kind.PUT;
        StoredVersion version = EventRow.version(rowKey, row, rows);
        boolean creates = kind == Event.Kind.PUT && version.create() == version.mod();
        StoredVersion before =
                query.withPrevious() && !creates
                        ? new KeyReader(rows).superseded(key, version.mod())
                        : null;
        var event =
                new Event(
                        kind,
                        keyValue(key, version),
                        Optional.ofNullable(before).map(old -> keyValue(key, old)));
        changes.add(new StampedEvent(event, version.sub(), stamp(version, row)));
    }

    private VersionedKeyValue keyValue(Bytes key, StoredVersion version) {
        VersionedKeyValue kv =
                (query.withValues() ? version : version.withValue(Bytes.EMPTY)).toKeyValue(key);
        bytes += key.length() + kv.value().length();
        return kv;
    }

    private Optional<RevisionStamp> stamp(StoredVersion version, ByteBuffer row) {
        if (version.sub() == 0) {
            return stamps.of(version.mod(), row);
        }
        boolean known =
                !changes.isEmpty() && changes.getLast().event().kv().modRevision() == version.mod();
        return known ? changes.getLast().stamp() : stamps.of(version.mod());
    }

    /// The keys of several ranges, which may overlap.
    static final class KeyUnion {
        /// The first key of each range to its upper bound, if it has one. The ranges are disjoint.
        private final NavigableMap<Bytes, Optional<Bytes>> ranges = new TreeMap<>();

        KeyUnion(List<KeyInterval> keys) {
            keys.stream()
                    .filter(range -> !range.isEmpty())
                    .sorted(Comparator.comparing(KeyInterval::from))
                    .forEach(this::add);
        }

        private void add(KeyInterval range) {
            Optional<Bytes> until = range.upperBound();
            if (!contains(range.from())) {
                ranges.put(range.from(), until);
            } else if (until.isEmpty() || !contains(until.get())) {
                ranges.put(ranges.lastKey(), until);
            }
        }

        boolean contains(Bytes key) {
            Map.Entry<Bytes, Optional<Bytes>> range = ranges.floorEntry(key);
            return range != null
                    && (range.getValue().isEmpty() || key.compareTo(range.getValue().get()) < 0);
        }
    }

    /// Finds the revisions that have changed one key, from its versions: each version was put by
    /// one revision and superseded by another. A key that one transaction has both created and
    /// deleted has no version, so that revision is not found.
    private static final class KeyRevisions {
        private final Reader rows;
        private final Bytes key;
        private final LongPredicate visitor;

        /// The revisions that are still to be visited, both inclusive.
        private long low;

        private long high;

        /// @param low above the compact revision
        /// @param visitor gets each revision once, until it returns false
        KeyRevisions(Reader rows, Bytes key, long low, long high, LongPredicate visitor) {
            this.rows = rows;
            this.key = key;
            this.low = low;
            this.high = high;
            this.visitor = visitor;
        }

        void visitOldestFirst() {
            try (Cursor past =
                    rows.cursor(Table.PAST, row(low), PastKey.firstOf(key.successor()))) {
                while (low <= high && past.next()) {
                    ascend(PastRow.modOf(past.value()));
                    ascend(PastKey.supersededAtOf(past.key()));
                }
            }
            Bytes live = rows.get(Table.LIVE, key);
            if (live != null) {
                ascend(StoredVersion.modOf(live.toBuffer()));
            }
        }

        void visitNewestFirst() {
            StoredVersion newest = new KeyReader(rows).at(key, high);
            try (Cursor past = rows.reverseCursor(Table.PAST, row(low), row(high + 1))) {
                if (newest != null) {
                    descend(newest.mod());
                }
                while (low <= high && past.next()) {
                    descend(PastKey.supersededAtOf(past.key()));
                    descend(PastRow.modOf(past.value()));
                }
            }
        }

        private void ascend(long revision) {
            if (revision >= low) {
                low = revision <= high && visitor.test(revision) ? revision + 1 : high + 1;
            }
        }

        private void descend(long revision) {
            if (revision <= high) {
                high = revision >= low && visitor.test(revision) ? revision - 1 : low - 1;
            }
        }

        private Bytes row(long supersededAt) {
            return new PastKey(key, supersededAt).toRow();
        }
    }
}
