package io.leme.store.mvcc.revision;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;

/// The table of large values, from format 2 on. Such a value is written once, and the rows of its
/// version in `live`, `revs` and `past` hold only its length.
///
/// Row: the key is that of the [EventRow] of the put, so that rows are written in key order.
///
/// A version that is superseded leaves a *release* in [Table#META], which tells the sweep which
/// compaction makes the value unreadable. Its key is `release/`, that compact revision (8 bytes),
/// and the key of the value; its value is empty.
public final class ValueTable {
    /// The first possible key of a release.
    public static final Bytes FIRST_RELEASE = Bytes.utf8("release/");

    /// For a smaller value, the second lookup of each read costs more than the second copy. Readers
    /// do not depend on this number.
    private static final int MIN_VALUE_BYTES = 4096;

    private ValueTable() {}

    public static boolean isLarge(Bytes value) {
        return value.length() >= MIN_VALUE_BYTES;
    }

    /// Writes the value of the put at (`mod`, `sub`) to this table, if it is large and the format
    /// of the state allows that.
    public static StoredValue store(IndexedBatch rows, long mod, long sub, Bytes value) {
        if (!isLarge(value) || StateFormat.of(rows) < StateFormat.SEPARATE_VALUES) {
            return new StoredValue.Inline(value);
        }
        rows.put(Table.VALUES, EventRow.key(mod, sub), value);
        return SeparateValue.written(value, mod, sub, rows);
    }

    /// Records that `version` was overwritten or deleted, if its value is in this table. The value
    /// is needed until a compaction hides both the version and the event of its put. The event is
    /// hidden later if the version was superseded in its own revision.
    public static void release(IndexedBatch rows, StoredVersion version, long supersededAt) {
        if (version.hasSeparateValue()) {
            ArrayOutput key = releasesOf(Math.max(supersededAt, version.mod() + 1));
            key.raw(EventRow.key(version.mod(), version.sub()));
            rows.append(Table.META, key.toBytes(), Bytes.EMPTY);
        }
    }

    /// The upper bound of the releases of values that are not needed at `compactRevision`.
    public static Bytes endOfReleases(long compactRevision) {
        return releasesOf(compactRevision + 1).toBytes();
    }

    /// The key of the value that a release names.
    public static Bytes releasedBy(Bytes release) {
        var key = new ByteInput(release);
        key.skip(FIRST_RELEASE.length() + Long.BYTES);
        return key.rest();
    }

    private static ArrayOutput releasesOf(long compactRevision) {
        var key = new ArrayOutput(FIRST_RELEASE.length() + 3 * Long.BYTES);
        key.raw(FIRST_RELEASE);
        key.fixed64(compactRevision);
        return key;
    }
}
