package io.leme.common.process;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Decides when a server collects its old generation. The serial and the parallel collector would
/// wait until garbage fills the largest heap, all of which is then resident.
final class OldGarbageLimit {
    static final long MIN_GARBAGE_BYTES = 48L << 20;

    /// More than a start leaves behind, which is not to be paused.
    static final long MIN_USED_BYTES = 96L << 20;

    /// After a collection, the process runs this many times as long as it was paused.
    static final int RUN_FACTOR = 30;

    private final long minGarbageBytes;
    private final LongSupplier oldBytes;
    private final LongSupplier collect;

    private long liveBytes;
    private long nextMillis = Long.MIN_VALUE;

    /// @param minGarbageBytes less is not worth a pause
    /// @param oldBytes what is used of the old generation
    /// @param collect returns the milliseconds that it has taken
    OldGarbageLimit(long minGarbageBytes, LongSupplier oldBytes, LongSupplier collect) {
        this.minGarbageBytes = minGarbageBytes;
        this.oldBytes = oldBytes;
        this.collect = collect;
        liveBytes = oldBytes.getAsLong();
    }

    /// A member keeps more garbage than a gateway, because a pause of the leader stops all writes
    /// of the cluster.
    static long minGarbageOfMember(long heapBytes) {
        return Math.max(MIN_GARBAGE_BYTES, heapBytes / 6);
    }

    /// Returns a limit that does nothing unless the JVM uses one of these collectors.
    static OldGarbageLimit ofProcess(long minGarbageBytes) {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (Set.of("PS Old Gen", "Tenured Gen").contains(pool.getName())) {
                return new OldGarbageLimit(
                        minGarbageBytes, () -> pool.getUsage().getUsed(), OldGarbageLimit::collect);
            }
        }
        return new OldGarbageLimit(0, () -> 0, () -> 0);
    }

    private static long collect() {
        long startNanos = System.nanoTime();
        System.gc();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    /// Called regularly. Collects when the generation has grown by half since the last collection.
    void observe(long millis) {
        long used = oldBytes.getAsLong();
        liveBytes = Math.min(liveBytes, used);
        long limit = Math.max(MIN_USED_BYTES, liveBytes + Math.max(minGarbageBytes, liveBytes / 2));
        if (used > limit && millis >= nextMillis) {
            nextMillis = millis + (1 + RUN_FACTOR) * collect.getAsLong();
            liveBytes = oldBytes.getAsLong();
        }
    }
}
