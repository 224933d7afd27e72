package io.leme.store.apply;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import io.leme.store.storage.memtable.MemTableBackend;
import java.util.EnumSet;
import java.util.List;

/// Discards all keys, revisions and leases of a standby, for a new snapshot of its source. This
/// follows the batch of its log entry, because only the engine can delete ranges without reading
/// them. [FollowRow#clearing] lets it be repeated after a crash between the two.
final class KeySpaceReset {
    /// The prefixes of the rows in [Table#META] that describe keys or their history.
    private static final List<String> META_PREFIXES =
            List.of("keys/", "spaces/", "ended/", "release/", "sweep", "time-limits");

    /// A range needs an end. The few keys above this one are deleted one by one.
    private static final Bytes HIGH_KEY = Bytes.fixed64(-1);

    private KeySpaceReset() {}

    /// Nothing else may write to `backend` meanwhile.
    static void runIfDue(MemTableBackend backend) {
        FollowRow row = FollowRow.read(backend);
        if (!row.clearing()) {
            return;
        }
        Backend engine = backend.drainToEngine();
        Batch batch = engine.newBatch();
        EnumSet.complementOf(EnumSet.of(Table.META)).forEach(table -> clear(table, engine, batch));
        for (String prefix : META_PREFIXES) {
            KeyInterval range = KeyInterval.ofPrefix(Bytes.utf8(prefix));
            batch.deleteRange(Table.META, range.from(), range.end());
        }
        StatePosition fresh = StatePosition.FRESH;
        StatePosition.read(engine)
                .withRevisions(fresh.revision(), fresh.compactRevision())
                .writeTo(batch);
        batch.put(Table.META, FollowRow.KEY, new FollowRow(row.state(), 0, false).toRow());
        backend.writeToEngine(batch);
    }

    private static void clear(Table table, Reader rows, Batch batch) {
        try (Cursor low = rows.cursor(table, Bytes.EMPTY, HIGH_KEY);
                Cursor high = rows.cursor(table, HIGH_KEY, null)) {
            if (low.next()) {
                batch.deleteRange(table, low.key(), HIGH_KEY);
            }
            while (high.next()) {
                batch.delete(table, high.key());
            }
        }
    }
}
