package io.leme.common.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// Lets a marking of G1 grow the heap only if it soon follows another one.
///
/// G1 marks when the old generation fills a fixed part of the heap, and then applies
/// `MinHeapFreeRatio` to that generation with all its garbage. With the option, each marking would
/// therefore grow the heap, up to its limit, however little is alive. Without it, a heap that live
/// objects have filled would be marked without end.
final class HeapGrowth {
    static final String MIN_FREE = "MinHeapFreeRatio";

    /// Markings are too frequent if they come sooner than a second for so much heap. A processor
    /// marks over ten times as fast.
    static final long BYTES_PER_SECOND = 40L << 20;

    /// They are also too frequent after fewer young collections. That is so under a light load if
    /// live objects alone reach the threshold.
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

    /// Returns one that does nothing unless the JVM uses G1.
    static HeapGrowth ofProcess() {
        Map<String, GarbageCollectorMXBean> collectors =
                ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .collect(Collectors.toMap(GarbageCollectorMXBean::getName, each -> each));
        GarbageCollectorMXBean marking = collectors.get("G1 Concurrent GC");
        GarbageCollectorMXBean young = collectors.get("G1 Young Generation");
        if (marking == null || young == null) {
            return new HeapGrowth(() -> 0, () -> 0, () -> 0, _ -> {});
        }
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String minFree = jvm.getVMOption(MIN_FREE).getValue();
        return new HeapGrowth(
                marking::getCollectionCount,
                young::getCollectionCount,
                Runtime.getRuntime()::totalMemory,
                allow -> jvm.setVMOption(MIN_FREE, allow ? minFree : "0"));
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
