package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;

/// Iterates over the latest versions of keys, which are one row of `live` each.
final class LatestCursor implements KeyCursor {
    private final Cursor live;
    private final Reader rows;

    LatestCursor(Cursor live, Reader rows) {
        this.live = live;
        this.rows = rows;
    }

    @Override
    public boolean next() {
        return live.next();
    }

    @Override
    public Bytes key() {
        return live.key();
    }

    @Override
    public StoredVersion version() {
        return StoredVersion.of(live.value(), rows);
    }

    @Override
    public void passTo(KeySink sink) {
        StoredVersion.passTo(live.key(), live.value(), rows, sink);
    }

    @Override
    public void close() {
        live.close();
    }
}
