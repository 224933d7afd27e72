package io.leme.store.watch;

import io.leme.store.base.KeyInterval;
import io.leme.store.base.Usage;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the heap that the watchers of all streams take, up to a limit.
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

    /// Returns false if a watcher of `range` does not fit.
    boolean tryAdd(KeyInterval range) {
        if (usedBytes.get() + bytes(range) > limitBytes) {
            refusals.incrementAndGet();
            return false;
        }
        usedBytes.addAndGet(bytes(range));
        return true;
    }

    void remove(HubWatcher watcher) {
        usedBytes.addAndGet(-bytes(watcher.selection.range()));
    }

    Usage usage() {
        return new Usage(usedBytes.get(), limitBytes, refusals.get());
    }

    private static long bytes(KeyInterval range) {
        return WATCHER_BYTES + (long) range.from().length() + range.end().length();
    }
}
