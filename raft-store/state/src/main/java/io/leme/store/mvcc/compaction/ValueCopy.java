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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

    /// A batch ends with the value that exceeds this number of written bytes.
    private static final long MAX_BYTES = 4L << 20;

    /// An event that is removed takes a seek, which costs about so many of the others' lookups.
    private static final int LOOKUPS_PER_SEEK = 4;

    private static final long MAX_DONE_BYTES = StoreBudget.ofHeap().cacheBytes() / 8;
    private static final int KEY_OVERHEAD_BYTES = 80;

    private final Backend backend;
    private final int maxRows;
    private final SweepWorkers workers;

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
    ValueCopy(Backend backend, int maxRows, SweepWorkers workers) {
        this.workers = workers;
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
            SweepScan.RowOfEvent visibleFrom =
                    (_, event) -> new PastKey(EventRow.keyOf(event), target + 1);
            return advance(REMOVED_PROGRESS, removed, target, visibleFrom, this::firstRows);
        }
        Progress remaining =
                kept == null ? new Progress(EventRow.firstOf(target + 1), endOfAll) : kept;
        SweepScan.RowOfEvent superseded =
                (revision, event) -> firstSuperseded(revision, event, target);
        return advance(KEPT_PROGRESS, remaining, target, superseded, this::exactRows);
    }

    /// A row of `past` that stays, and whose value is in the event at `mod`, which does not.
    private record Dependent(Bytes pastKey, Bytes row, long mod) {}

    private interface Lookup {
        List<Dependent> run(List<Bytes> pastKeys, long target);
    }

    /// If a batch gets full, the next step scans the same events and finds fewer values to copy.
    private boolean advance(
            Bytes name, Progress remaining, long target, SweepScan.RowOfEvent rows, Lookup lookup) {
        if (remaining.from.compareTo(remaining.end) >= 0) {
            return false;
        }
        SweepScan scan = SweepScan.of(backend, remaining.from, remaining.end, maxRows, rows);
        // They are copied in the order of their events, so that each block of those is read once.
        List<Dependent> dependents =
                workers.map(scan.rows(), part -> lookup.run(part, target)).stream()
                        .flatMap(List::stream)
                        .sorted(Comparator.comparingLong(Dependent::mod))
                        .toList();
        boolean complete = !workers.map(dependents, this::copy).contains(false);
        if (!complete) {
            forgetDone();
        }
        Batch batch = backend.newBatch();
        batch.put(
                Table.META, name, remaining.toRow(target, complete ? scan.next() : remaining.from));
        backend.writeInBackground(batch);
        return true;
    }

    private @Nullable PastKey firstSuperseded(long revision, ByteBuffer event, long target) {
        Bytes key = EventRow.keyOf(event);
        return mayBeFirst(key, target) && !EventRow.createsKey(event)
                ? new PastKey(key, revision)
                : null;
    }

    private boolean mayBeFirst(Bytes key, long target) {
        if (target != doneTarget || doneBytes > MAX_DONE_BYTES) {
            forgetDone();
            doneTarget = target;
        }
        boolean added = done.add(key);
        doneBytes += added ? KEY_OVERHEAD_BYTES + key.length() : 0;
        return added;
    }

    private void forgetDone() {
        done.clear();
        doneBytes = 0;
    }

    private List<Dependent> exactRows(List<Bytes> pastKeys, long target) {
        List<Dependent> found = new ArrayList<>();
        for (Bytes pastKey : pastKeys) {
            Bytes row = backend.get(Table.PAST, pastKey);
            if (row != null) {
                addIfDependent(pastKey, row.toBuffer(), target, found);
            }
        }
        return found;
    }

    /// Looks at the first row at or after each bound. It may be of a later key, and even hidden.
    private List<Dependent> firstRows(List<Bytes> bounds, long target) {
        List<Dependent> found = new ArrayList<>();
        Bytes until = PastKey.firstOf(PastKey.of(bounds.getLast()).key().successor());
        try (Cursor past = backend.cursor(Table.PAST, bounds.getFirst(), until)) {
            Bytes pastKey = Bytes.EMPTY;
            for (Bytes bound : bounds) {
                if (pastKey.compareTo(bound) < 0) {
                    if (!past.seek(bound)) {
                        break;
                    }
                    pastKey = past.key();
                    addIfDependent(pastKey, past.value(), target, found);
                }
            }
        }
        return found;
    }

    private static void addIfDependent(
            Bytes pastKey, ByteBuffer row, long target, List<Dependent> found) {
        long mod = PastRow.modOf(row);
        if (PastRow.needsEvent(row) && mod < target && PastKey.supersededAtOf(pastKey) > target) {
            found.add(new Dependent(pastKey, Bytes.from(row), mod));
        }
    }

    /// Writes rows with their values in one batch. Returns false if that got full before the last.
    private boolean copy(List<Dependent> dependents) {
        Map<Bytes, Bytes> sorted = new TreeMap<>();
        Iterator<Dependent> left = dependents.iterator();
        long bytes = 0;
        while (left.hasNext() && bytes <= MAX_BYTES) {
            Dependent next = left.next();
            Bytes row = PastRow.of(PastRow.version(next.row.toBuffer(), backend), false);
            sorted.put(next.pastKey, row);
            bytes += row.length();
        }
        Batch batch = backend.newBatch();
        sorted.forEach((pastKey, row) -> batch.put(Table.PAST, pastKey, row));
        backend.writeInBackground(batch);
        return !left.hasNext();
    }
}
