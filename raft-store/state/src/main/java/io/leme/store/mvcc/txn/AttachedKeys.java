package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.lease.LeaseReader;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Reads the latest versions of the keys of a lease, in key order. The first ones are looked up,
/// because they may be cached. For the others a cursor is cheaper, because they tend to be
/// neighbours.
final class AttachedKeys implements AutoCloseable {
    private static final int LOOKUPS = 64;

    private final Reader rows;
    private final KeyReader keys;
    private final long lease;
    private @Nullable Cursor live;
    private long visited;

    private AttachedKeys(Reader rows, KeyReader keys, long lease) {
        this.rows = rows;
        this.keys = keys;
        this.lease = lease;
    }

    /// Visits the keys from `from` on, until `visitor` returns false. It must not change `rows`.
    static void forEach(
            Reader rows,
            KeyReader keys,
            long lease,
            Bytes from,
            BiPredicate<Bytes, StoredVersion> visitor) {
        try (var attached = new AttachedKeys(rows, keys, lease)) {
            new LeaseReader(rows)
                    .forEachKey(lease, from, key -> visitor.test(key, attached.read(key)));
        }
    }

    /// Visits the first keys, as far as they are within the [MemoryLimit].
    ///
    /// @return whether all keys are
    static boolean forEachWithinLimit(
            Reader rows, KeyReader keys, long lease, BiConsumer<Bytes, StoredVersion> visitor) {
        var limit = new MemoryLimit();
        forEach(
                rows,
                keys,
                lease,
                Bytes.EMPTY,
                (key, version) -> {
                    boolean fits = limit.tryAdd(MemoryLimit.ofChange(key, version.valueBytes()));
                    if (fits) {
                        visitor.accept(key, version);
                    }
                    return fits;
                });
        return limit.tryAdd(0);
    }

    private StoredVersion read(Bytes key) {
        StoredVersion current = visited++ < LOOKUPS ? keys.latest(key) : advanceTo(key);
        if (current == null || current.lease() != lease) {
            throw new IllegalStateException(
                    "key %s is attached to lease %x, which it does not carry"
                            .formatted(key, lease));
        }
        return current;
    }

    private @Nullable StoredVersion advanceTo(Bytes key) {
        if (live == null) {
            live = rows.cursor(Table.LIVE, key, null);
        }
        boolean found = live.next() && (live.key().compareTo(key) >= 0 || live.seek(key));
        return found && live.key().equals(key) ? StoredVersion.of(live.value(), rows) : null;
    }

    @Override
    public void close() {
        if (live != null) {
            live.close();
        }
    }
}
