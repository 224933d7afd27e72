package io.leme.common.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/// Returns unused heap to the operating system after a peak. The serial and the parallel collector
/// do that only in a full collection, which an idle process never runs. It pauses the process, so
/// it is done once for each peak, when the process has been nearly idle for a while.
final class HeapShrinker {
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final long QUIET_MILLIS = 15_000;

    /// The collection is postponed while the latest load is above this part of the quiet load,
    /// because the average still looks idle when a light load has just begun.
    private static final double LATEST_LOAD_PART = 0.6;

    private static final long WORTHWHILE_BYTES = 48L << 20;

    private final double quietLoad;
    private final LongSupplier committedBytes;
    private final Runnable shrink;
    private long restingBytes;

    private long startMillis;
    private long startProcessorMillis;
    private long lastMillis;
    private long lastProcessorMillis;

    /// @param quietLoad the part of one processor below which the process is quiet
    HeapShrinker(double quietLoad, LongSupplier committedBytes, Runnable shrink) {
        this.quietLoad = quietLoad;
        this.committedBytes = committedBytes;
        this.shrink = shrink;
        this.restingBytes = committedBytes.getAsLong();
    }

    static HeapShrinker ofProcess(double quietLoad) {
        return new HeapShrinker(
                quietLoad, Runtime.getRuntime()::totalMemory, HeapShrinker::collect);
    }

    /// Leaves at most 30 % of the old generation free. The JVM refuses a minimum above the maximum,
    /// hence the order.
    private static void collect() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String min = jvm.getVMOption(HeapGrowth.MIN_FREE).getValue();
        String max = jvm.getVMOption(MAX_FREE).getValue();
        jvm.setVMOption(HeapGrowth.MIN_FREE, "0");
        jvm.setVMOption(MAX_FREE, "30");
        System.gc();
        jvm.setVMOption(MAX_FREE, max);
        jvm.setVMOption(HeapGrowth.MIN_FREE, min);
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
        if (!busy
                && committedBytes.getAsLong() - restingBytes
                        > Math.max(WORTHWHILE_BYTES, restingBytes / 4)) {
            shrink.run();
            restingBytes = committedBytes.getAsLong();
        }
    }
}
