package io.leme.launcher.cli;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/// Lets the [WarmUp] go on while the processors are idle and the heap has room.
final class IdleMachine implements WarmUp.Gate {
    /// Spares the servers that live for one test.
    private static final Duration FIRST_DELAY = Duration.ofSeconds(20);

    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final double MAX_LOAD = 0.25;

    /// After so many periods, clients have done the work of a warm-up, or others need the machine.
    private static final int MAX_PERIODS = 120;

    private int periods;

    @Override
    public boolean await() throws InterruptedException {
        if (periods == 0) {
            Thread.sleep(FIRST_DELAY);
        }
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        Runtime heap = Runtime.getRuntime();
        while (periods++ < MAX_PERIODS) {
            // Each result covers the time since the call before.
            var _ = system.getCpuLoad();
            Thread.sleep(PERIOD);
            if (system.getCpuLoad() < MAX_LOAD) {
                return heap.totalMemory() - heap.freeMemory() < heap.maxMemory() / 3;
            }
        }
        return false;
    }
}
