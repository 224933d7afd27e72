package io.leme.store.mvcc.compaction;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.LifetimeRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.ValueTable;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Removes the versions and events from disk that a compaction has hidden, in bounded steps.
///
/// For a compact revision C there are two phases. The first is the [ValueCopy].
///
/// The second phase scans the events from where the last sweep stopped up to C. Each of them
/// superseded at most one version, which is removed. At the end the events below C are removed.
/// Those of C itself are kept, because a watch may start at C and must still see a deletion at C.
///
/// Before the second phase, the large values that were released up to C are removed with their
/// releases ([ValueTable]). The remaining releases are the progress of that. Then the
/// [LifetimeSweep] runs.
///
/// A sweep is local to its member. Its progress differs between members, but no reply depends on
/// it, because every read checks the compact revision first. The progress is stored in rows of its
/// own, after the changes, so that a sweep continues after a restart. It may then repeat a step.
final class CompactionSweep {
    /// Row name of the progress of the second phase: the first event that was not scanned.
    private static final Bytes REMOVE_PROGRESS = Bytes.utf8("sweep");

    private static final int VALUES_PER_SAMPLE = 31;

    private final Backend backend;
    private final int maxRows;
    private final int batchRows;
    private final SweepWorkers workers;
    private final CompactionStats stats;
    private final ValueCopy copy;
    private final LifetimeSweep lifetimes;

    /// Where the next step looks for releases, so that it does not pass the removed ones again.
    private Bytes nextRelease = ValueTable.FIRST_RELEASE;

    private long removedValues;
    private long sampledBytes;

    /// @param maxRows the maximum number of events that one step scans
    /// @param executor runs the parts of a step
    CompactionSweep(Backend backend, int maxRows, CompactionStats stats, Executor executor) {
        this.stats = stats;
        this.backend = backend;
        this.maxRows = maxRows;
        this.batchRows = Math.min(maxRows, SweepWorkers.ROWS_PER_BATCH);
        this.workers = new SweepWorkers(executor);
        this.copy = new ValueCopy(backend, maxRows, workers);
        this.lifetimes = new LifetimeSweep(backend, batchRows);
    }

    /// Runs one step; returns false if there is nothing left to do.
    boolean step() {
        StatePosition position = StatePosition.read(backend);
        long target = position.compactRevision();
        Bytes from = cursor(backend.get(Table.META, REMOVE_PROGRESS));
        Bytes end = EventRow.firstOf(target + 1);
        if (target < 0 || from.compareTo(end) >= 0) {
            return false;
        }
        // The last sweep has left the events of its compact revision.
        long oldest = Math.max(0, EventRow.revisionOf(from) - 1);
        if (copy.step(oldest, position) || removeValues(target) || lifetimes.step(target)) {
            return true;
        }

        SweepScan scan = SweepScan.of(backend, from, end, maxRows, CompactionSweep::superseded);
        workers.map(scan.rows(), this::removeVersions).forEach(stats::removed);
        boolean last = scan.next().equals(end);
        Batch batch = backend.newBatch();
        if (last) {
            batch.deleteRange(Table.REVISIONS, EventRow.firstOf(0), EventRow.firstOf(target));
        }
        putCursor(batch, REMOVE_PROGRESS, scan.next());
        backend.writeInBackground(batch);
        if (last) {
            stats.ended();
        }
        return !last;
    }

    /// Removes some of the released values; returns false if there are none left.
    private boolean removeValues(long target) {
        Batch batch = backend.newBatch();
        int removed = 0;
        try (Cursor releases =
                backend.cursor(Table.META, nextRelease, ValueTable.endOfReleases(target))) {
            for (; removed < batchRows && releases.next(); removed++) {
                nextRelease = releases.key();
                Bytes key = ValueTable.releasedBy(nextRelease);
                if (++removedValues % VALUES_PER_SAMPLE == 0) {
                    sample(key);
                }
                batch.delete(Table.VALUES, key);
                batch.delete(Table.META, nextRelease);
            }
        }
        if (removed > 0) {
            backend.writeInBackground(batch);
        }
        return removed > 0;
    }

    /// Uses a cursor, because that does not fill the cache.
    private void sample(Bytes key) {
        try (Cursor value = backend.cursor(Table.VALUES, key, key.successor())) {
            sampledBytes += value.next() ? value.value().remaining() : 0;
        }
    }

    /// Estimates the size of the large values that it has removed, which their releases do not
    /// tell.
    long removedValueBytes() {
        return sampledBytes * VALUES_PER_SAMPLE;
    }

    /// The version that an event superseded. An event that created its key superseded none.
    private static @Nullable PastKey superseded(long revision, ByteBuffer event) {
        return EventRow.createsKey(event) ? null : new PastKey(EventRow.keyOf(event), revision);
    }

    private int removeVersions(List<Bytes> rows) {
        Batch batch = backend.newBatch();
        rows.forEach(row -> batch.delete(Table.PAST, row));
        backend.writeInBackground(batch);
        return rows.size();
    }

    private static void putCursor(Batch batch, Bytes name, Bytes next) {
        var row = new ArrayOutput(Long.BYTES * 2 + 1);
        row.sized(next);
        batch.put(Table.META, name, row.toBytes());
    }

    private static Bytes cursor(@Nullable Bytes row) {
        return row == null ? EventRow.firstOf(0) : new ByteInput(row).sized();
    }

    /// Removes the [LifetimeRow]s of the keys that were deleted up to a compact revision. The rows
    /// that remain are its progress.
    private static final class LifetimeSweep {
        /// A step passes at most so many rows of the buckets that contain the compact revision.
        private static final int MAX_KEPT_ROWS = 20_000;

        private final Backend backend;
        private final int maxRows;
        private long target = -1;

        /// Where the next step begins; null when `target` is done.
        private @Nullable Bytes from;

        LifetimeSweep(Backend backend, int maxRows) {
            this.backend = backend;
            this.maxRows = maxRows;
        }

        /// Runs one step; returns false if there was nothing left to do.
        boolean step(long compactRevision) {
            if (compactRevision != target) {
                target = compactRevision;
                from = LifetimeRow.FIRST;
            }
            if (from == null) {
                return false;
            }
            Batch batch = backend.newBatch();
            int removed = remove(from, batch);
            if (removed > 0) {
                backend.writeInBackground(batch);
            }
            return removed > 0 || from != null;
        }

        private int remove(Bytes first, Batch batch) {
            int removed = 0;
            int kept = 0;
            try (Cursor rows = backend.cursor(Table.META, first, LifetimeRow.AFTER)) {
                boolean more = rows.next();
                while (more && removed < maxRows && kept < MAX_KEPT_ROWS) {
                    Bytes row = rows.key();
                    if (LifetimeRow.deletedAt(row) <= target) {
                        batch.delete(Table.META, row);
                        removed++;
                    } else {
                        kept++;
                    }
                    LifetimeRow.Bucket bucket = LifetimeRow.Bucket.ofRow(row);
                    boolean later =
                            bucket.number()
                                    > LifetimeRow.Bucket.of(bucket.level(), target).number();
                    more =
                            later
                                    ? rows.seek(
                                            new LifetimeRow.Bucket(bucket.level() + 1, 0)
                                                    .firstOf(Bytes.EMPTY))
                                    : rows.next();
                }
                from = more ? rows.key() : null;
            }
            return removed;
        }
    }
}
