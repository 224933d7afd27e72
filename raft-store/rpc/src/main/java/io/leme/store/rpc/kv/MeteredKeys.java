package io.leme.store.rpc.kv;

import io.leme.store.base.BytePool;
import io.leme.store.base.Bytes;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StoredVersion;
import java.nio.ByteBuffer;

/// Reserves memory for the keys of a range that is built on the heap, and ends the range when there
/// is none. The first key always passes, so a client that asks for fewer keys makes progress.
final class MeteredKeys implements KeySink {
    /// Less than this is not reserved, because few threads read at the same time.
    private static final int STEP_BYTES = 512 << 10;

    private final KeySink target;
    private final BytePool.Claim claim;
    private final long maxBytes;
    private long bytes;
    private long reservedBytes;

    MeteredKeys(KeySink target, BytePool.Claim claim, long maxBytes) {
        this.target = target;
        this.claim = claim;
        this.maxBytes = maxBytes;
    }

    @Override
    public void take(Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
        reserve(key, value.remaining());
        target.take(key, value, create, mod, version, lease);
    }

    @Override
    public void take(Bytes key, StoredVersion version) {
        reserve(key, version.valueBytes());
        target.take(key, version);
    }

    private void reserve(Bytes key, int valueBytes) {
        boolean first = bytes == 0;
        bytes += MemoryLimit.ofRead(key, valueBytes);
        if (!first && bytes - reservedBytes >= STEP_BYTES) {
            if (bytes > maxBytes || !claim.tryGrow(bytes - reservedBytes)) {
                throw new StoreErrorException(StoreError.NO_ROOM_FOR_ANSWER);
            }
            reservedBytes = bytes;
        }
    }
}
