package io.leme.store.mvcc.range;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a key space holds. Below its prefix, a key in `k/` counts with its bytes, a key in `l/`
/// counts as a lease, and others count nothing.
///
/// Row, in [Table#META] under `spaces/` and the prefix: keys, bytes, leases and `largestBytes`, in
/// base 128.
///
/// @param largestBytes no key has more bytes; it falls only when the last key is deleted
public record SpaceCount(SpaceAmounts used, long largestBytes) {
    static final Bytes ROWS = Bytes.utf8("spaces/");

    /// Reads the row of a space, or all its keys if it has none.
    public static SpaceCount of(Bytes prefix, Reader rows) {
        Bytes row = rows.get(Table.META, rowKey(prefix));
        return row == null ? scan(prefix, rows) : of(new ByteInput(row));
    }

    static SpaceCount of(ByteInput row) {
        return new SpaceCount(
                new SpaceAmounts(row.varint(), row.varint(), row.varint()), row.varint());
    }

    private static SpaceCount scan(Bytes prefix, Reader rows) {
        var count = new SpaceCount(SpaceAmounts.NONE, 0);
        for (String folder : List.of("k/", "l/")) {
            Bytes from = new ByteSource.Concatenation(prefix, Bytes.utf8(folder)).toBytes();
            try (KeyCursor keys = new KeyReader(rows).latest(KeyInterval.ofPrefix(from))) {
                while (keys.next()) {
                    count = count.after(prefix, keys.key(), null, keys.version());
                }
            }
        }
        return count;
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
        SpaceAmounts added = amounts(prefix, key, next);
        SpaceAmounts now = used.plus(added).minus(amounts(prefix, key, old));
        return new SpaceCount(now, now.keys() == 0 ? 0 : Math.max(largestBytes, added.bytes()));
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
        return row.toBytes();
    }
}
