package io.leme.store.cli;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/// Collects the whole heap, and sizes it anew.
final class FullCollection {
    private static final String MIN = "MinHeapFreeRatio";
    private static final String MAX = "MaxHeapFreeRatio";

    private FullCollection() {}

    /// Leaves between these percentages of the old generation free. They hold for this collection
    /// alone.
    static void run(int minFreePercent, int maxFreePercent) {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String min = jvm.getVMOption(MIN).getValue();
        String max = jvm.getVMOption(MAX).getValue();
        set(jvm, Integer.toString(minFreePercent), Integer.toString(maxFreePercent));
        System.gc();
        set(jvm, min, max);
    }

    /// The JVM refuses a minimum above the maximum, also between two changes.
    private static void set(HotSpotDiagnosticMXBean jvm, String min, String max) {
        jvm.setVMOption(MIN, "0");
        jvm.setVMOption(MAX, max);
        jvm.setVMOption(MIN, min);
    }
}
