package io.leme.gateway.http.resource;

import io.leme.machinery.codec.ApiObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Recent encodings of objects, so that clients who ask for the same share the work. The oldest
/// entry leaves first: a list that follows another finds its items, and so catches up with it.
///
/// Threads: any.
final class EncodingCache {
    private static final int ENTRY_BYTES = 256;

    private final long limitBytes;
    private final LinkedHashMap<Key, byte[]> entries = new LinkedHashMap<>();
    private final AtomicInteger readers = new AtomicInteger();
    private long bytes;

    private record Key(ApiObject object, Object form) {}

    EncodingCache(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// Counts a reader until it calls [#leave]. Nothing is kept for a single one.
    void join() {
        readers.incrementAndGet();
    }

    synchronized void leave() {
        if (readers.decrementAndGet() == 1 && bytes > 0) {
            entries.clear();
            bytes = 0;
        }
    }

    /// @param form equal for equal encodings of an object
    /// @return shared, not to be changed
    byte[] get(ApiObject object, Object form, Supplier<byte[]> encode) {
        if (readers.get() < 2) {
            return encode.get();
        }
        var key = new Key(object, form);
        byte[] encoded = find(key);
        if (encoded == null) {
            encoded = encode.get();
            add(key, encoded);
        }
        return encoded;
    }

    private synchronized byte @Nullable [] find(Key key) {
        return entries.get(key);
    }

    private synchronized void add(Key key, byte[] encoded) {
        if (readers.get() > 1 && entries.putIfAbsent(key, encoded) == null) {
            bytes += weight(key, encoded);
        }
        while (bytes > limitBytes) {
            Map.Entry<Key, byte[]> oldest = entries.pollFirstEntry();
            bytes -= weight(oldest.getKey(), oldest.getValue());
        }
    }

    /// Counts the object too, because the entry may be the last to hold it.
    private static long weight(Key key, byte[] encoded) {
        return (long) ENTRY_BYTES + key.object().jsonLength() + encoded.length;
    }
}
