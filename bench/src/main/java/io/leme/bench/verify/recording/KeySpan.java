package io.leme.bench.verify.recording;

import com.google.protobuf.ByteString;
import io.leme.testbed.load.Loads;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import java.util.Comparator;
import java.util.NavigableMap;

/// A key or a range of keys, as etcd's requests name them.
public record KeySpan(ByteString key, ByteString end) {
    public static final Comparator<ByteString> ORDER =
            ByteString.unsignedLexicographicalComparator();

    private static final ByteString UNBOUNDED = ByteString.copyFromUtf8("\0");

    public static final KeySpan ALL = new KeySpan(UNBOUNDED, UNBOUNDED);

    public static KeySpan of(ByteString key) {
        return new KeySpan(key, ByteString.EMPTY);
    }

    public static KeySpan ofPrefix(String prefix) {
        ByteString key = ByteString.copyFromUtf8(prefix);
        return new KeySpan(key, Loads.endOfPrefix(key));
    }

    public RangeRequest.Builder range() {
        return RangeRequest.newBuilder().setKey(key).setRangeEnd(end);
    }

    public WatchCreateRequest.Builder watch() {
        return WatchCreateRequest.newBuilder().setKey(key).setRangeEnd(end);
    }

    public boolean contains(ByteString other) {
        if (end.isEmpty()) {
            return key.equals(other);
        }
        return ORDER.compare(key, other) <= 0
                && (end.equals(UNBOUNDED) || ORDER.compare(other, end) < 0);
    }

    <V> NavigableMap<ByteString, V> select(NavigableMap<ByteString, V> all) {
        if (end.equals(UNBOUNDED)) {
            return all.tailMap(key, true);
        }
        return end.isEmpty() ? all.subMap(key, true, key, true) : all.subMap(key, true, end, false);
    }
}
