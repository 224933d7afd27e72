package io.leme.store.watch;

import io.leme.store.base.KeyInterval;
import io.leme.store.base.Usage;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the heap that the watchers of all streams take, up to a limit. A connection gets at most
/// seven eighths of what the others leave, so that one that leaks watchers does not shut them out.
///
/// Threads: changed by the hub's thread, read by any.
final class WatcherMemory {
    /// The heap that a watcher of a key of its own takes beside the bytes of that key.
    static final int WATCHER_BYTES = 320;

    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();

    WatcherMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// Returns false if a watcher does not fit. Key spaces leave a sixteenth to the gateways'
    /// caches.
    boolean tryAdd(WatchConnection connection, EventSelection selection) {
        KeyInterval range = selection.range();
        long limit = selection.space() == null ? limitBytes : limitBytes / 16 * 15;
        long leftByOthers = limit - usedBytes.get() + connection.watcherBytes;
        if (connection.watcherBytes + bytes(range) > leftByOthers / 8 * 7) {
            refusals.incrementAndGet();
            return false;
        }
        usedBytes.addAndGet(bytes(range));
        connection.watcherBytes += bytes(range);
        return true;
    }

    void remove(HubWatcher watcher) {
        long bytes = bytes(watcher.selection.range());
        usedBytes.addAndGet(-bytes);
        watcher.stream.connection.watcherBytes -= bytes;
    }

    Usage usage() {
        return new Usage(usedBytes.get(), limitBytes, refusals.get());
    }

    private static long bytes(KeyInterval range) {
        return WATCHER_BYTES + (long) range.from().length() + range.end().length();
    }
}
