package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StoredVersion;
import java.nio.ByteBuffer;

/// Passes keys on with empty values, and reads no separate value.
record KeysOnlySink(KeySink target) implements KeySink {
    private static final ByteBuffer NO_VALUE = ByteBuffer.allocate(0);

    @Override
    public void take(Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
        target.take(key, NO_VALUE.duplicate(), create, mod, version, lease);
    }

    @Override
    public void take(Bytes key, StoredVersion version) {
        take(key, NO_VALUE, version.create(), version.mod(), version.version(), version.lease());
    }
}
