package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.testbed.load.Loads;
import java.util.Comparator;
import java.util.NavigableMap;

/// A key or a range of keys, as etcd's requests name them.
record KeySpan(ByteString key, ByteString end) {
    static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private static final ByteString UNBOUNDED = KeyLayout.bytes("\0");

    static final KeySpan ALL = new KeySpan(UNBOUNDED, UNBOUNDED);

    static KeySpan of(ByteString key) {
        return new KeySpan(key, ByteString.EMPTY);
    }

    static KeySpan ofPrefix(String prefix) {
        return new KeySpan(KeyLayout.bytes(prefix), Loads.endOfPrefix(KeyLayout.bytes(prefix)));
    }

    boolean contains(ByteString other) {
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
