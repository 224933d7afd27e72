package io.leme.gateway.cache;

import io.leme.gateway.cache.objects.ObjectSet;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Keeps resident memory below its limit by evicting texts, from the type that has the most.
///
/// A caller frees a multiple of the memory that it takes, so no thread works for long on behalf of
/// others.
///
/// Threads: any, but none that holds the lock of a cache.
final class TextEviction {
    /// The resident limit divided by this is kept free, for what grows before texts are evicted.
    private static final int HEADROOM = 8;

    /// A type keeps texts of the budget divided by this, so small types never wait for the store.
    private static final int KEPT_SHARE = 128;

    /// What a caller takes is only estimated, and eviction has to catch up with it.
    private static final int FREED_PER_BYTE = 2;

    private final MemoryBudget budget;
    private final List<WatchCache> caches = new CopyOnWriteArrayList<>();

    TextEviction(MemoryBudget budget) {
        this.budget = budget;
    }

    void add(WatchCache cache) {
        caches.add(cache);
    }

    void remove(WatchCache cache) {
        caches.remove(cache);
    }

    /// Evicts texts if memory is short.
    ///
    /// @param takenBytes what the caller has added, or is about to
    void makeRoom(long takenBytes) {
        long limit = budget.residentLimitBytes() - budget.residentLimitBytes() / HEADROOM;
        long freed = 0;
        while (budget.residentBytes() > limit && freed < FREED_PER_BYTE * takenBytes) {
            WatchCache largest = caches.getFirst();
            for (WatchCache each : caches) {
                if (each.objects().evictableBytes() > largest.objects().evictableBytes()) {
                    largest = each;
                }
            }
            if (largest.objects().evictableBytes() <= budget.totalBytes() / KEPT_SHARE) {
                return;
            }
            long evicted = largest.objects().evict();
            // A list or a watch that is still being sent keeps the texts, like replaced objects.
            largest.history().countReplaced(evicted);
            freed += evicted;
        }
    }

    /// Makes room for objects that have entered a cache.
    void makeRoom(List<ApiObject> added) {
        long bytes = 0;
        for (ApiObject each : added) {
            bytes += each.heldBytes() + ObjectSet.OBJECT_BYTES;
        }
        makeRoom(bytes);
    }
}
