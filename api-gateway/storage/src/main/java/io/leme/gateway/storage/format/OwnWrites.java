package io.leme.gateway.storage.format;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// The values of one type that this gateway has sent to the store, and whose events its cache has
/// yet to receive. Such an event needs no decrypting and decoding. It is recognized by its key and
/// all of its bytes, because it may arrive before the writer learns its revision.
///
/// Holds nothing while no cache follows the type. If the cache lags, the oldest values are dropped,
/// and their events are decoded like those of other writers.
///
/// Threads: any.
public final class OwnWrites {
    static final int MAX_WRITES = 512;
    static final long MAX_BYTES = 4 << 20;

    private final Deque<Write> writes = new ArrayDeque<>();
    private long bytes;
    private int followers;

    @SuppressWarnings("ArrayRecordComponent") // Compared by `is`.
    private record Write(String key, byte[] stored, NewValue value) {
        boolean is(String otherKey, byte[] other) {
            return key.equals(otherKey) && Arrays.equals(stored, other);
        }
    }

    /// Keeps values until the result is run, once.
    public synchronized Runnable follow() {
        followers++;
        return this::unfollow;
    }

    private synchronized void unfollow() {
        if (--followers == 0) {
            writes.clear();
            bytes = 0;
        }
    }

    synchronized void add(String key, byte[] stored, NewValue value) {
        if (followers == 0) {
            return;
        }
        writes.addLast(new Write(key, stored, value));
        bytes += stored.length;
        while (writes.size() > MAX_WRITES || bytes > MAX_BYTES) {
            bytes -= writes.removeFirst().stored().length;
        }
    }

    /// Removes a value whose event has come, or will not come.
    ///
    /// @return null if there is no such value
    public synchronized @Nullable NewValue remove(String key, byte[] stored) {
        for (Iterator<Write> all = writes.iterator(); all.hasNext(); ) {
            Write write = all.next();
            if (write.is(key, stored)) {
                all.remove();
                bytes -= stored.length;
                return write.value();
            }
        }
        return null;
    }
}
