package io.leme.store.mvcc.compaction;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.LifetimeRow;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Table;
import org.jspecify.annotations.Nullable;

/// Removes the [LifetimeRow]s of the keys that were deleted up to a compact revision. The rows that
/// remain are its progress.
final class LifetimeSweep {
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
                        bucket.number() > LifetimeRow.Bucket.of(bucket.level(), target).number();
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
