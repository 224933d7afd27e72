package io.leme.common.process;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// Lets G1 grow the heap only while its concurrent marking cycles are frequent.
///
/// G1 starts a cycle when the old generation fills a fixed share of the heap. It then grows the
/// heap to satisfy `MinHeapFreeRatio`, and counts garbage as used. If that option were always on,
/// every cycle would grow the heap. If it were always off, a heap full of live objects would be
/// marked continuously.
final class HeapGrowth {
    /// Cycles count as frequent if G1 marks more than this many bytes of heap per second. Rarer
    /// ones are cheap, because a processor marks over ten times as fast.
    static final long BYTES_PER_SECOND = 40L << 20;

    /// Cycles also count as frequent if fewer than this many young collections lie between them.
    /// That happens under a light load, when live objects alone reach G1's threshold.
    static final int YOUNG_COLLECTIONS = 8;

    private final LongSupplier markings;
    private final LongSupplier youngCollections;
    private final LongSupplier committedBytes;
    private final Consumer<Boolean> allowGrowth;
    private long seenMarkings;
    private long soonUntilMillis;
    private long soonUntilCollection;
    private boolean allowed = true;

    /// @param markings a count that rises with each marking
    HeapGrowth(
            LongSupplier markings,
            LongSupplier youngCollections,
            LongSupplier committedBytes,
            Consumer<Boolean> allowGrowth) {
        this.markings = markings;
        this.youngCollections = youngCollections;
        this.committedBytes = committedBytes;
        this.allowGrowth = allowGrowth;
    }

    /// The result does nothing unless the JVM uses G1.
    static HeapGrowth ofProcess(FreeHeap freeHeap) {
        Map<String, GarbageCollectorMXBean> collectors =
                ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .collect(Collectors.toMap(GarbageCollectorMXBean::getName, each -> each));
        GarbageCollectorMXBean marking = collectors.get("G1 Concurrent GC");
        GarbageCollectorMXBean young = collectors.get("G1 Young Generation");
        if (marking == null || young == null) {
            return new HeapGrowth(() -> 0, () -> 0, () -> 0, _ -> {});
        }
        return new HeapGrowth(
                marking::getCollectionCount,
                young::getCollectionCount,
                Runtime.getRuntime()::totalMemory,
                freeHeap::allowGrowth);
    }

    /// Called regularly, with the time since the start.
    void observe(long millis) {
        long count = markings.getAsLong();
        long young = youngCollections.getAsLong();
        if (count != seenMarkings) {
            seenMarkings = count;
            soonUntilCollection = young + YOUNG_COLLECTIONS;
            soonUntilMillis = millis + committedBytes.getAsLong() * 1000 / BYTES_PER_SECOND;
        }
        boolean soon = millis < soonUntilMillis || young < soonUntilCollection;
        if (soon != allowed) {
            allowed = soon;
            allowGrowth.accept(soon);
        }
    }
}
