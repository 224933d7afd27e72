package io.leme.common.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/// Changes the two options by which the JVM sizes its heap after it has collected the old
/// generation. Not thread-safe.
final class FreeHeap {
    static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final int PERCENT_AFTER_SHRINKING = 30;

    private final HotSpotDiagnosticMXBean jvm =
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final int minPercent = percent(MIN_FREE);
    private final int maxPercent = percent(MAX_FREE);

    /// Switches the minimum of free heap that the process was started with on or off.
    void allowGrowth(boolean allowed) {
        set(MIN_FREE, allowed ? minPercent : 0);
    }

    /// Collects the heap and returns most of what is free to the operating system. The minimum
    /// stays free, because G1 would begin to mark a fuller heap at the first load.
    void shrink() {
        int current = percent(MIN_FREE);
        // The JVM refuses a minimum above the maximum, hence the order.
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
