package io.leme.common.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/// Sets `MinHeapFreeRatio` and `MaxHeapFreeRatio` at run time. The JVM uses them to resize the heap
/// after it has collected the old generation. Not thread-safe.
final class FreeHeap {
    static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final int PERCENT_AFTER_SHRINKING = 30;

    private final HotSpotDiagnosticMXBean jvm =
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final int minPercent = percent(MIN_FREE);
    private final int maxPercent = percent(MAX_FREE);

    /// Sets `MinHeapFreeRatio` to its value at startup, or to 0 so that G1 does not grow the heap.
    void allowGrowth(boolean allowed) {
        set(MIN_FREE, allowed ? minPercent : 0);
    }

    /// Runs a collection and returns free heap to the operating system. Keeps at least the startup
    /// value of `MinHeapFreeRatio` free, because G1 would mark a fuller heap as soon as load
    /// returns.
    void shrink() {
        int current = percent(MIN_FREE);
        // The order matters, because the JVM refuses a minimum above the maximum.
        set(MIN_FREE, 0);
        set(MAX_FREE, Math.max(PERCENT_AFTER_SHRINKING, minPercent));
        System.gc();
        set(MAX_FREE, maxPercent);
        set(MIN_FREE, current);
    }

    private int percent(String option) {
        return Integer.parseInt(jvm.getVMOption(option).getValue());
    }

    private void set(String option, int percent) {
        jvm.setVMOption(option, Integer.toString(percent));
    }
}
