package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StoredVersion;
import java.nio.ByteBuffer;
import java.util.function.ObjIntConsumer;

/// Passes keys on with the lengths of their values, and reads no separate value.
record ValueSizeSink(ObjIntConsumer<Bytes> target) implements KeySink {
    @Override
    public void take(Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
        target.accept(key, value.remaining());
    }

    @Override
    public void take(Bytes key, StoredVersion version) {
        target.accept(key, version.valueBytes());
    }
}
