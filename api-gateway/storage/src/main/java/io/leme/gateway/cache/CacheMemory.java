package io.leme.gateway.cache;

import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.watch.CatchUp;
import io.leme.gateway.storage.watch.ChangeHistory;
import io.leme.machinery.memory.MemoryBudget;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Keeps the caches of all types within the budget.
///
/// Their histories share one limit. When it is reached, old changes go first, and then those of the
/// largest history: a busy type may use the free space, but can't displace the history of other
/// types.
///
/// A part of that limit is for what lagging watches read back from the stores.
///
/// Threads: any.
final class CacheMemory implements AutoCloseable {
    /// The store is compacted as often, so older revisions can't be listed either.
    private static final Duration LONGEST_AGE = Duration.ofMinutes(5);

    /// The interval of bookmarks, with time to reconnect, as in kube-apiserver.
    private static final Duration BOOKMARK_AGE = Duration.ofSeconds(75);

    /// An open watch with its request, and its share of the buffers of a connection.
    private static final long WATCH_BYTES = 8 * 1024;

    /// The history is trimmed in steps of its limit divided by this.
    private static final int STEPS = 64;

    private final MemoryBudget budget;
    private final LongSupplier nanoTime;
    private final List<WatchCache> caches = new CopyOnWriteArrayList<>();
    private final AtomicLong historyBytes = new AtomicLong();
    private final AtomicLong watchBytes = new AtomicLong();
    private final long limitBytes;
    private final CatchUp catchUp;
    private long trimmedBytes;

    CacheMemory(MemoryBudget budget, LongSupplier nanoTime) {
        this.budget = budget;
        this.nanoTime = nanoTime;
        this.limitBytes = budget.historyLimitBytes() / 4 * 3;
        this.catchUp = new CatchUp(budget.historyLimitBytes() - limitBytes, nanoTime);
    }

    WatchCache open(StoredType type, CacheSettings settings, ObjectStore below) {
        var cache = new WatchCache(type, settings, below, this);
        caches.add(cache);
        return cache;
    }

    /// Gives back the memory of a cache that has stopped.
    synchronized void release(WatchCache cache) {
        cache.history().shrinkTo(0);
        cache.objects().drop();
        caches.remove(cache);
    }

    ChangeHistory newHistory() {
        return new ChangeHistory(historyBytes);
    }

    CatchUp catchUp() {
        return catchUp;
    }

    MemoryBudget budget() {
        return budget;
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    long historyBytes() {
        return historyBytes.get() + catchUp.bytes();
    }

    /// @param added negative for watches that have ended
    void countWatches(int added) {
        watchBytes.addAndGet(added * WATCH_BYTES);
        budget.addResident(added * WATCH_BYTES);
    }

    boolean hasRoomForWatch() {
        return budget.hasRoom(watchBytes.get());
    }

    /// To be called after each change.
    void trim() {
        if (historyBytes.get() > limitBytes) {
            trimToLimit();
        }
    }

    /// To be called periodically.
    synchronized void sweep() {
        dropOlderThan(LONGEST_AGE);
        catchUp.sweep();
        limitSnapshots();
    }

    @Override
    public void close() {
        catchUp.close();
    }

    private synchronized void trimToLimit() {
        long before = historyBytes.get();
        dropOlderThan(BOOKMARK_AGE);
        while (historyBytes.get() > limitBytes - limitBytes / STEPS) {
            caches.stream()
                    .map(WatchCache::history)
                    .max(Comparator.comparingLong(ChangeHistory::bytes))
                    .orElseThrow()
                    .shrinkBy(limitBytes / STEPS);
        }
        trimmedBytes += Math.max(0, before - historyBytes.get());
        if (trimmedBytes > limitBytes / 4) {
            limitSnapshots();
        }
    }

    private void dropOlderThan(Duration age) {
        long oldest = nanoTime() - age.toNanos();
        caches.forEach(cache -> cache.history().dropBefore(oldest));
    }

    private void limitSnapshots() {
        trimmedBytes = 0;
        OpenSnapshots.limit(
                caches.stream().flatMap(cache -> cache.snapshots().held(cache.history())),
                budget.historyLimitBytes());
    }
}
