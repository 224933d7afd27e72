package io.leme.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Send time in the first 8 bytes of a watched value: a [System#nanoTime] value, big-endian.
final class ValueTimestamp {
    private ValueTimestamp() {}

    /// Replaces the first 8 bytes of `value` by `nanos`. The result has at least these 8 bytes.
    static ByteString value(long nanos, ByteString value) {
        byte[] stamped = Arrays.copyOf(value.toByteArray(), Math.max(Long.BYTES, value.size()));
        ByteBuffer.wrap(stamped).putLong(nanos);
        return UnsafeByteOperations.unsafeWrap(stamped);
    }
}
