package io.leme.launcher.cli;

import io.leme.store.telemetry.ProcessorLoad;
import java.time.Duration;

/// Lets the [WarmUp] go on while the processors are idle and the heap has room.
final class IdleMachine implements WarmUp.Gate {
    /// A server that runs for one short test is not warmed up.
    private static final Duration FIRST_DELAY = Duration.ofSeconds(20);

    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final double MAX_LOAD = 0.25;

    /// The warm-up is given up on a machine that stays busy for this many periods.
    private static final int MAX_PERIODS = 120;

    private int periods;

    @Override
    public boolean await() throws InterruptedException {
        if (periods == 0) {
            Thread.sleep(FIRST_DELAY);
        }

        Runtime heap = Runtime.getRuntime();
        // A reading covers the time up to the call before it, so these two are about the past.
        var _ = ProcessorLoad.SYSTEM.getAsDouble();
        Thread.sleep(PERIOD);
        var _ = ProcessorLoad.SYSTEM.getAsDouble();
        while (periods++ < MAX_PERIODS) {

            Thread.sleep(PERIOD);
            if (ProcessorLoad.SYSTEM.isBelow(MAX_LOAD)) {
                return heap.totalMemory() - heap.freeMemory() < heap.maxMemory() / 3;
            }
        }
        return false;
    }
}
