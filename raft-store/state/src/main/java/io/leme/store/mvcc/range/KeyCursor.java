package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StoredVersion;

/// Iterates over the keys that are visible at one revision, in key order.
public interface KeyCursor extends AutoCloseable {
    boolean next();

    Bytes key();

    /// The version of the key. Decoded on demand, so that counting keys does not pay for it.
    StoredVersion version();

    /// Passes the current key and its version to `sink`.
    void passTo(KeySink sink);

    @Override
    void close();
}
