package io.leme.store.cli;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.function.LongSupplier;

/// Decides when a busy member enlarges its young generation, so that the entries that Ratis keeps
/// for a few seconds die there. The serial collector sizes that generation only in a full
/// collection, and has none until what has died in the old one fills the largest heap.
final class HeapGrower {
    static final long MIN_PROMOTED_BYTES = 32L << 20;

    /// Least time between two collections, each of which pauses the process.
    static final long INTERVAL_MILLIS = 30_000;

    /// The old generation gets five times what it holds, and the young one half of that. Only what
    /// is used of the old one takes memory.
    private static final int FREE_PERCENT = 80;

    private final LongSupplier oldBytes;
    private final Runnable grow;
    private long liveBytes;
    private long nextMillis = Long.MIN_VALUE;

    /// @param oldBytes what is used of the old generation
    HeapGrower(LongSupplier oldBytes, Runnable grow) {
        this.oldBytes = oldBytes;
        this.grow = grow;
        liveBytes = oldBytes.getAsLong();
    }

    /// Returns a grower that does nothing unless the JVM uses the serial collector.
    static HeapGrower ofProcess() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("Tenured Gen")) {
                return new HeapGrower(
                        () -> pool.getUsage().getUsed(),
                        () -> FullCollection.run(FREE_PERCENT, 100));
            }
        }
        return new HeapGrower(() -> 0, () -> {});
    }

    /// Called regularly while the process is busy.
    void observe(long millis) {
        long used = oldBytes.getAsLong();
        liveBytes = Math.min(liveBytes, used);
        if (used - liveBytes > Math.max(MIN_PROMOTED_BYTES, liveBytes) && millis >= nextMillis) {
            grow.run();
            liveBytes = oldBytes.getAsLong();
            nextMillis = millis + INTERVAL_MILLIS;
        }
    }
}
