package io.leme.gateway.cache;

import io.leme.gateway.cache.objects.ObjectSet;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupResource;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/// Which types leave the heap, and where their indexes are.
///
/// @param folder empty to keep the indexes in native memory
/// @param started counted down when the gateway is ready. Scans wait for it, because they would
///   take the processors from its start.
public record IndexSettings(Optional<Path> folder, Threshold threshold, CountDownLatch started) {
    /// For caches whose types stay on the heap while it has room.
    public static final IndexSettings IN_MEMORY =
            new IndexSettings(Optional.empty(), Threshold.FULL_HEAP);

    /// A type is large if it takes more than the budget divided by this.
    private static final int LARGE_SHARE = 64;

    /// When memory is short, a type stays that takes no more than the budget divided by this.
    private static final int TINY_SHARE = 512;

    /// When a type that is no configuration moves to an index.
    public enum Threshold {
        /// When it is large.
        LARGE_TYPE,

        /// When memory is short. For a process whose controllers share the cached objects.
        FULL_HEAP,

        /// At once.
        NONE
    }

    /// With scans that begin at once.
    public IndexSettings(Optional<Path> folder, Threshold threshold) {
        this(folder, threshold, new CountDownLatch(0));
    }

    /// The most memory that the objects of a type may take on the heap; negative for none.
    ///
    /// @param heldBytes what they take now
    long limitBytes(GroupResource resource, MemoryBudget budget, long heldBytes) {
        if (ObjectSet.isConfiguration(resource)) {
            return Long.MAX_VALUE;
        }
        long free = budget.residentLimitBytes() / 8 * 7 - budget.residentBytes();
        long fitting = Math.max(budget.totalBytes() / TINY_SHARE, heldBytes + free);
        return switch (threshold) {
            case LARGE_TYPE -> Math.min(budget.totalBytes() / LARGE_SHARE, fitting);
            case FULL_HEAP -> fitting;
            case NONE -> -1;
        };
    }
}
