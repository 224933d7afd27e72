package io.leme.store.mvcc.range;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// What a key space holds. Below its prefix, a key in `k/` counts with its bytes, a key in `l/`
/// counts as a lease, and others count nothing.
///
/// Row, in [Table#META] under `spaces/` and the prefix: keys, bytes, leases and `largestBytes`, in
/// base 128, and then `uncounted`.
///
/// @param largestBytes no key has more bytes; it falls only when the last key is deleted
/// @param uncounted the keys from this one on are not counted yet; empty if all are
public record SpaceCount(SpaceAmounts used, long largestBytes, Bytes uncounted) {
    static final Bytes ROWS = Bytes.utf8("spaces/");

    public SpaceCount(SpaceAmounts used, long largestBytes) {
        this(used, largestBytes, Bytes.EMPTY);
    }

    /// The complete count of a space, for which all keys are read that its row lacks.
    public static SpaceCount of(Bytes prefix, Reader rows) {
        SpaceCount count = Objects.requireNonNullElseGet(stored(prefix, rows), () -> begin(prefix));
        return count.isComplete() ? count : count.continued(prefix, rows, () -> true);
    }

    static @Nullable SpaceCount stored(Bytes prefix, Reader rows) {
        Bytes row = rows.get(Table.META, rowKey(prefix));
        return row == null ? null : of(new ByteInput(row));
    }

    static SpaceCount of(ByteInput row) {
        var used = new SpaceAmounts(row.varint(), row.varint(), row.varint());
        return new SpaceCount(used, row.varint(), row.rest());
    }

    /// The count before the first key.
    static SpaceCount begin(Bytes prefix) {
        return new SpaceCount(SpaceAmounts.NONE, 0, below(prefix, "k/"));
    }

    boolean isComplete() {
        return uncounted.isEmpty();
    }

    /// Counts further keys, for as long as `mayCount` allows one more.
    SpaceCount continued(Bytes prefix, Reader rows, BooleanSupplier mayCount) {
        var count = new SpaceCount(used, largestBytes);
        try (KeyCursor keys = new KeyReader(rows).latest(uncounted, below(prefix, "l0"))) {
            while (keys.next()) {
                if (!mayCount.getAsBoolean()) {
                    return new SpaceCount(count.used, count.largestBytes, keys.key());
                }
                count = count.after(prefix, keys.key(), null, keys.version());
            }
        }
        return count;
    }

    private static Bytes below(Bytes prefix, String name) {
        return new ByteSource.Concatenation(prefix, Bytes.utf8(name)).toBytes();
    }

    /// What a key counts for in the space of `prefix`.
    public static SpaceAmounts amounts(Bytes prefix, Bytes key, int valueBytes) {
        int at = prefix.length();
        if (!hasFolderAt(key, at) || !Bytes.slice(key.unsafeArray(), 0, at).equals(prefix)) {
            return SpaceAmounts.NONE;
        }
        return key.at(at) == 'k'
                ? new SpaceAmounts(1, (long) key.length() - at - 2 + valueBytes, 0)
                : new SpaceAmounts(0, 0, 1);
    }

    /// @param version null if the key does not exist
    public static SpaceAmounts amounts(Bytes prefix, Bytes key, @Nullable StoredVersion version) {
        return version == null ? SpaceAmounts.NONE : amounts(prefix, key, version.valueBytes());
    }

    /// Whether `k/` or `l/` is at this position of a key.
    static boolean hasFolderAt(Bytes key, int at) {
        return at + 1 < key.length()
                && key.at(at + 1) == '/'
                && (key.at(at) == 'k' || key.at(at) == 'l');
    }

    SpaceCount after(
            Bytes prefix, Bytes key, @Nullable StoredVersion old, @Nullable StoredVersion next) {
        if (!isComplete() && key.compareTo(uncounted) >= 0) {
            return this;
        }
        SpaceAmounts added = amounts(prefix, key, next);
        SpaceAmounts now = used.plus(added).minus(amounts(prefix, key, old));
        return new SpaceCount(
                now, now.keys() == 0 ? 0 : Math.max(largestBytes, added.bytes()), uncounted);
    }

    static Bytes rowKey(Bytes prefix) {
        return new ByteSource.Concatenation(ROWS, prefix).toBytes();
    }

    Bytes toRow() {
        var row = new ArrayOutput(4 * Integer.BYTES);
        row.varint(used.keys());
        row.varint(used.bytes());
        row.varint(used.leases());
        row.varint(largestBytes);
        row.raw(uncounted);
        return row.toBytes();
    }
}
