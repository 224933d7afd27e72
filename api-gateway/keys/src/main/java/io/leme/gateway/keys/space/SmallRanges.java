package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Remembers some ranges that had few keys when they were last read, and so cost the store about as
/// much as a single key. One range takes the place of another with the same hash.
///
/// Threads: any.
final class SmallRanges {
    private static final int MAX_KEYS = 100;
    private static final int MAX_RESPONSE_BYTES = 64 * 1024;
    private static final int MAX_NAME_BYTES = 512;
    private static final int PLACES = 256;

    private final AtomicReferenceArray<@Nullable Bounds> known = new AtomicReferenceArray<>(PLACES);

    private record Bounds(ByteString key, ByteString end) {
        Bounds(RangeRequest range) {
            this(range.getKey(), range.getRangeEnd());
        }

        int place() {
            return Math.floorMod(hashCode(), PLACES);
        }
    }

    boolean has(RangeRequest range) {
        var bounds = new Bounds(range);
        return range.getRevision() == 0 && bounds.equals(known.get(bounds.place()));
    }

    void note(RangeRequest range, RangeResponse response) {
        var bounds = new Bounds(range);
        boolean small =
                response.getCount() <= MAX_KEYS
                        && response.getSerializedSize() <= MAX_RESPONSE_BYTES
                        && range.getSerializedSize() <= MAX_NAME_BYTES;
        known.set(bounds.place(), small && range.getRevision() == 0 ? bounds : null);
    }
}
