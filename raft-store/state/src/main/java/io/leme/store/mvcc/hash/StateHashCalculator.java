package io.leme.store.mvcc.hash;

import io.leme.common.digest.Digests;
import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.BiFunction;

/// Computes a [StateHash] over all visible rows, in order. Rows below the compact revision are
/// skipped, so the hash does not depend on how many of them were already removed. Versions are
/// hashed as rows of format 1 with their values, so it does not depend on where those are stored
/// either, nor on stamps.
public final class StateHashCalculator {
    private final Reader rows;
    private final StatePosition position;
    private final MessageDigest digest = Digests.sha256();
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    public StateHashCalculator(Reader rows, StatePosition position) {
        this.rows = rows;
        this.position = position;
    }

    public StateHash compute() {
        number(position.revision());
        number(position.compactRevision());
        add(Table.LIVE, Bytes.EMPTY, this::live);
        past();
        Bytes firstEvent = EventRow.firstOf(Math.max(0, position.compactRevision()));
        add(Table.REVISIONS, firstEvent, this::event);
        add(Table.LEASES, Bytes.EMPTY, (_, row) -> row);
        add(Table.LEASE_KEYS, Bytes.EMPTY, (_, row) -> row);
        return new StateHash(
                position.appliedIndex(),
                position.revision(),
                position.compactRevision(),
                ByteBuffer.wrap(digest.digest()).getLong());
    }

    private ByteBuffer live(Bytes key, ByteBuffer row) {
        return StoredVersion.isSeparate(row)
                ? inline(StoredVersion.of(row, rows)).toRow().toBuffer()
                : row;
    }

    private ByteBuffer event(Bytes key, ByteBuffer row) {
        if (!EventRow.isSeparate(row)) {
            return EventRow.withoutStamp(row);
        }
        return EventRow.put(EventRow.keyOf(row), inline(EventRow.version(key, row, rows)))
                .toBuffer();
    }

    private static StoredVersion inline(StoredVersion version) {
        return version.withValue(version.value());
    }

    private void past() {
        name(Table.PAST);
        try (Cursor cursor = rows.cursor(Table.PAST, Bytes.EMPTY, null)) {
            while (cursor.next()) {
                Bytes key = cursor.key();
                if (PastKey.supersededAtOf(key) > position.compactRevision()) {
                    row(key, inline(PastRow.version(cursor.value(), rows)).toRow().toBuffer());
                }
            }
        }
    }

    private void add(Table table, Bytes from, BiFunction<Bytes, ByteBuffer, ByteBuffer> hashed) {
        name(table);
        try (Cursor cursor = rows.cursor(table, from, null)) {
            while (cursor.next()) {
                Bytes key = cursor.key();
                row(key, hashed.apply(key, cursor.value()));
            }
        }
    }

    private void name(Table table) {
        digest.update(Bytes.utf8(table.label()).unsafeArray());
    }

    private void row(Bytes key, ByteBuffer value) {
        number(key.length());
        digest.update(key.unsafeArray());
        number(value.remaining());
        digest.update(value);
    }

    private void number(long value) {
        digest.update(number.clear().putLong(value).flip());
    }
}
