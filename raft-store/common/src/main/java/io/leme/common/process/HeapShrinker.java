package io.leme.common.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/// Returns unused heap to the operating system after a peak. The serial and the parallel collector
/// do that only in a full collection, which an idle process never runs. It pauses the process, so
/// it is done once for each peak, when the process has been nearly idle for a while.
///
/// G1 marks beside the requests, but frees most of the garbage only in later collections. So it is
/// asked again once its old generation has fallen, and every few minutes, because objects may have
/// died since.
final class HeapShrinker {
    private static final long QUIET_MILLIS = 15_000;

    /// The collection is postponed while the latest load is above this part of the quiet load,
    /// because the average still looks idle when a light load has just begun.
    private static final double LATEST_LOAD_PART = 0.6;

    private static final long WORTHWHILE_BYTES = 48L << 20;

    /// With G1, each quiet period multiplies the heap's expected size by at most this factor, so
    /// that an idle heap is collected again after some minutes.
    private static final double DECAY = 0.99;

    private final double quietLoad;
    private final LongSupplier committedBytes;
    private final LongSupplier markedBytes;
    private final Runnable shrink;
    private final long firstBytes;
    private long restingBytes;
    private long leastMarkedBytes;

    private long startMillis;
    private long startProcessorMillis;
    private long lastMillis;
    private long lastProcessorMillis;

    /// @param quietLoad the part of one processor below which the process is quiet
    /// @param firstBytes the size of the heap at the start of the process
    /// @param markedBytes what is used of the old generation; 0 if collecting it pauses the process
    HeapShrinker(
            double quietLoad,
            long firstBytes,
            LongSupplier committedBytes,
            LongSupplier markedBytes,
            Runnable shrink) {
        this.quietLoad = quietLoad;
        this.committedBytes = committedBytes;
        this.markedBytes = markedBytes;
        this.shrink = shrink;
        this.firstBytes = firstBytes;
        this.restingBytes = firstBytes;
    }

    static HeapShrinker ofProcess(double quietLoad, long firstBytes, FreeHeap freeHeap) {
        return new HeapShrinker(
                quietLoad,
                firstBytes,
                Runtime.getRuntime()::totalMemory,
                HeapShrinker::oldBytesOfG1,
                freeHeap::shrink);
    }

    private static long oldBytesOfG1() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (!Boolean.parseBoolean(jvm.getVMOption("ExplicitGCInvokesConcurrent").getValue())) {
            return 0;
        }
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("G1 Old Gen"))
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
    }

    /// Takes the processor time of the process so far.
    void observe(long millis, long processorMillis) {
        boolean busy = processorMillis - startProcessorMillis > quietLoad * QUIET_MILLIS;
        double latestLoad =
                (double) (processorMillis - lastProcessorMillis) / (millis - lastMillis);
        lastMillis = millis;
        lastProcessorMillis = processorMillis;
        if (!busy
                && (millis - startMillis < QUIET_MILLIS
                        || latestLoad > LATEST_LOAD_PART * quietLoad)) {
            return;
        }

        startMillis = millis;
        startProcessorMillis = processorMillis;
        if (!busy) {
            lowerExpectation();
            shrinkIfWorthwhile();
        }
    }

    private void lowerExpectation() {
        long marked = markedBytes.getAsLong();
        if (marked > 0 && leastMarkedBytes > 0) {
            double part = Math.min(DECAY, (double) marked / leastMarkedBytes);
            restingBytes = Math.max(firstBytes, (long) (restingBytes * part));
            leastMarkedBytes = Math.min(leastMarkedBytes, marked);
        }
    }

    private void shrinkIfWorthwhile() {
        if (committedBytes.getAsLong() - restingBytes
                > Math.max(WORTHWHILE_BYTES, restingBytes / 4)) {
            shrink.run();
            restingBytes = committedBytes.getAsLong();
            leastMarkedBytes = markedBytes.getAsLong();
        }
    }
}
