package io.leme.store.mvcc.compaction;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The first phase of a [CompactionSweep] to the compact revision C: copies values into those rows
/// of `past` that refer to an event below C for their value ([PastRow]), and that stay.
///
/// Such a version was put by an event that the sweep will remove, and superseded by one that it
/// keeps. Either set of events leads to all these versions, and the phase scans the one that takes
/// less time: with a history of a day, each compaction removes a few minutes of it. Versions that
/// are superseded after the compaction are stored with their values at once, so new events do not
/// prolong the phase.
final class ValueCopy {
    /// Row names of the [Progress] through the events that are kept, and through the others.
    private static final Bytes KEPT_PROGRESS = Bytes.utf8("sweep.whole");

    private static final Bytes REMOVED_PROGRESS = Bytes.utf8("sweep.removed");

    /// A step ends with the value that exceeds this number of written bytes.
    private static final long MAX_BYTES = 4L << 20;

    /// An event that is removed takes a seek, which costs about so many of the others' lookups.
    private static final int LOOKUPS_PER_SEEK = 4;

    private static final long MAX_DONE_BYTES = StoreBudget.ofHeap().cacheBytes() / 8;
    private static final int KEY_OVERHEAD_BYTES = 80;

    private final Backend backend;
    private final int maxRows;

    /// Keys whose first event after `doneTarget` is done. Only that one can have superseded an
    /// older version.
    private final Set<Bytes> done = new HashSet<>();

    private long doneBytes;
    private long doneTarget;

    /// The events that still have to be scanned for one compact revision.
    ///
    /// Row: the revision (8 bytes), then `from` and `end`, each with its length. Rows of old
    /// releases have no `end`, which means the end of all events.
    private record Progress(Bytes from, Bytes end) {
        static @Nullable Progress of(@Nullable Bytes row, long target, Bytes endOfAll) {
            if (row == null) {
                return null;
            }
            var input = new ByteInput(row);
            if (input.fixed64() != target) {
                return null;
            }
            return new Progress(input.sized(), input.hasMore() ? input.sized() : endOfAll);
        }

        Bytes toRow(long target, Bytes next) {
            var row = new ArrayOutput(Long.BYTES * 5 + 2);
            row.fixed64(target);
            row.sized(next);
            row.sized(end);
            return row.toBytes();
        }
    }

    /// @param maxRows the maximum number of events that one step scans
    ValueCopy(Backend backend, int maxRows) {
        this.backend = backend;
        this.maxRows = maxRows;
    }

    /// Runs one step; returns false if there are no events left to scan.
    ///
    /// @param oldest no row of `past` that stays refers to an event below this revision
    boolean step(long oldest, StatePosition position) {
        long target = position.compactRevision();
        Bytes endOfAll = EventRow.firstOf(position.revision() + 1);
        Progress kept = Progress.of(backend.get(Table.META, KEPT_PROGRESS), target, endOfAll);
        Progress removed = Progress.of(backend.get(Table.META, REMOVED_PROGRESS), target, endOfAll);
        if (kept == null
                && removed == null
                && target - oldest < (position.revision() - target) / LOOKUPS_PER_SEEK) {
            removed = new Progress(EventRow.firstOf(oldest), EventRow.firstOf(target));
        }
        if (removed != null) {
            return advance(REMOVED_PROGRESS, removed, target, this::scanRemoved);
        }
        Progress remaining =
                kept == null ? new Progress(EventRow.firstOf(target + 1), endOfAll) : kept;
        return advance(KEPT_PROGRESS, remaining, target, this::scanKept);
    }

    private interface Scan {
        /// Returns the first event that was not dealt with, or the end if all were.
        Bytes run(Progress remaining, long target, Batch batch);
    }

    private boolean advance(Bytes name, Progress remaining, long target, Scan scan) {
        if (remaining.from.compareTo(remaining.end) >= 0) {
            return false;
        }
        Batch batch = backend.newBatch();
        Bytes next = scan.run(remaining, target, batch);
        batch.put(Table.META, name, remaining.toRow(target, next));
        backend.writeInBackground(batch);
        return true;
    }

    private Bytes scanKept(Progress remaining, long target, Batch batch) {
        try (Cursor events = backend.cursor(Table.REVISIONS, remaining.from, remaining.end)) {
            long bytes = 0;
            for (int scanned = 0; events.next(); scanned++) {
                Bytes event = events.key();
                if (scanned == maxRows || bytes > MAX_BYTES) {
                    return event;
                }
                ByteBuffer eventRow = events.value();
                Bytes key = EventRow.keyOf(eventRow);
                if (!mayBeFirst(key, target) || EventRow.createsKey(eventRow)) {
                    continue;
                }
                Bytes pastKey = new PastKey(key, EventRow.revisionOf(event)).toRow();
                Bytes row = backend.get(Table.PAST, pastKey);
                bytes += row == null ? 0 : copy(pastKey, row.toBuffer(), target, batch);
            }
        }
        return remaining.end;
    }

    private boolean mayBeFirst(Bytes key, long target) {
        if (target != doneTarget || doneBytes > MAX_DONE_BYTES) {
            done.clear();
            doneBytes = 0;
            doneTarget = target;
        }
        boolean added = done.add(key);
        doneBytes += added ? KEY_OVERHEAD_BYTES + key.length() : 0;
        return added;
    }

    /// If the batch gets full, the next step scans the same events and finds fewer values to copy.
    private Bytes scanRemoved(Progress remaining, long target, Batch batch) {
        NavigableSet<Bytes> visibleFrom = new TreeSet<>();
        Bytes next = remaining.end;
        try (Cursor events = backend.cursor(Table.REVISIONS, remaining.from, remaining.end)) {
            for (int scanned = 0; events.next(); scanned++) {
                if (scanned == maxRows) {
                    next = events.key();
                    break;
                }
                visibleFrom.add(new PastKey(EventRow.keyOf(events.value()), target + 1).toRow());
            }
        }
        return visibleFrom.isEmpty() || copyFirstRows(visibleFrom, target, batch)
                ? next
                : remaining.from;
    }

    /// Copies the value of the first row at or after each bound; false if the batch got full. Such
    /// a row may be of a later key, and even hidden.
    private boolean copyFirstRows(NavigableSet<Bytes> bounds, long target, Batch batch) {
        try (Cursor past = backend.cursor(Table.PAST, bounds.first(), null)) {
            long bytes = 0;
            boolean more = past.next();
            while (more && bytes <= MAX_BYTES) {
                Bytes pastKey = past.key();
                if (PastKey.supersededAtOf(pastKey) > target) {
                    bytes += copy(pastKey, past.value(), target, batch);
                }
                Bytes bound = bounds.higher(pastKey);
                more = bound != null && past.seek(bound);
            }
            return !more;
        }
    }

    /// @return how many bytes were added to the batch
    private int copy(Bytes pastKey, ByteBuffer row, long target, Batch batch) {
        if (!PastRow.needsEvent(row) || PastRow.modOf(row) >= target) {
            return 0;
        }
        Bytes rowWithValue = PastRow.of(PastRow.version(row, backend), false);
        batch.put(Table.PAST, pastKey, rowWithValue);
        return rowWithValue.length();
    }
}
