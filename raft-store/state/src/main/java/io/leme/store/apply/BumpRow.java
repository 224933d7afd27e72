package io.leme.store.apply;

import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;

/// The revision at which a state waits for a [io.leme.store.command.MetaChange.BumpRevision]: key
/// `bump` of [Table#META], 8 bytes.
///
/// It counts only while the state has that revision. So it ends when an earlier release, which
/// ignores it, has written.
final class BumpRow {
    /// No state has this revision.
    static final long NONE = 0;

    private static final Bytes KEY = Bytes.utf8("bump");

    private BumpRow() {}

    static long read(Reader rows) {
        Bytes row = rows.get(Table.META, KEY);
        return row == null ? NONE : new ByteInput(row).fixed64();
    }

    static void write(IndexedBatch rows, long revision) {
        rows.put(Table.META, KEY, Bytes.fixed64(revision));
    }

    static void clear(IndexedBatch rows) {
        rows.delete(Table.META, KEY);
    }
}
