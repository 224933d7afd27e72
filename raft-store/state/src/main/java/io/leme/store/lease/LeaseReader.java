package io.leme.store.lease;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads leases and the keys attached to them.
///
/// Rows, version 1: `leases` maps an id (8 bytes) to the TTL in seconds (base-128), which
/// [Lease#importedSeconds] may follow; releases that do not know that number ignore it.
/// `lease_keys` holds id (8 bytes) and key, with an empty value.
public final class LeaseReader {
    private final Reader rows;

    public LeaseReader(Reader rows) {
        this.rows = rows;
    }

    public boolean exists(long id) {
        return rows.get(Table.LEASES, leaseKey(id)) != null;
    }

    /// Visits all leases, sorted by id as unsigned numbers.
    public void forEach(Consumer<Lease> visitor) {
        try (Cursor cursor = rows.cursor(Table.LEASES, Bytes.EMPTY, null)) {
            while (cursor.next()) {
                long id = new ByteInput(cursor.key()).fixed64();
                var row = new ByteInput(cursor.value());
                long ttlSeconds = row.varint();
                visitor.accept(new Lease(id, ttlSeconds, row.hasMore() ? row.varint() : 0));
            }
        }
    }

    /// The keys attached to a lease, in key order.
    public List<Bytes> keys(long id) {
        List<Bytes> keys = new ArrayList<>();
        forEachKey(id, Bytes.EMPTY, keys::add);
        return keys;
    }

    /// Visits the attached keys from `from` on, in key order, until `visitor` returns false.
    public void forEachKey(long id, Bytes from, Predicate<Bytes> visitor) {
        try (Cursor cursor =
                rows.cursor(Table.LEASE_KEYS, attachmentKey(id, from), afterAllOf(id))) {
            boolean more = true;
            while (more && cursor.next()) {
                var row = new ByteInput(cursor.key());
                row.fixed64();
                more = visitor.test(row.rest());
            }
        }
    }

    static Bytes leaseKey(long id) {
        return Bytes.fixed64(id);
    }

    static Bytes attachmentKey(long id, Bytes key) {
        var row = new ArrayOutput(Long.BYTES + key.length());
        row.fixed64(id);
        row.raw(key);
        return row.toBytes();
    }

    /// The upper bound of the attached keys; null for the highest id.
    private static @Nullable Bytes afterAllOf(long id) {
        return id == -1 ? null : leaseKey(id + 1);
    }
}
