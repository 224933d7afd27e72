package io.leme.store.telemetry;

import io.leme.store.base.Ticker;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;

/// The load of the processors that this process may use, from 0 (idle) to 1. A measurement takes a
/// millisecond, so callers get the latest value, and a separate thread measures again when that is
/// older than [#INTERVAL]. Without callers nothing is measured.
public final class ProcessorLoad implements DoubleSupplier {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /// The load of this machine, or of the container of this process.
    public static final ProcessorLoad SYSTEM = new ProcessorLoad(Ticker.SYSTEM);

    private final Ticker ticker;
    private final AtomicLong measuredNanos;
    private volatile double latest;

    private ProcessorLoad(Ticker ticker) {
        this.ticker = ticker;
        measuredNanos = new AtomicLong(ticker.nanos() - INTERVAL.toNanos());
    }

    @Override
    public double getAsDouble() {
        long now = ticker.nanos();
        long measured = measuredNanos.get();
        if (now - measured >= INTERVAL.toNanos() && measuredNanos.compareAndSet(measured, now)) {
            Thread.ofVirtual().name("processor-load").start(this::measure);
        }
        return latest;
    }

    /// 0 where the JVM does not know the load.
    private void measure() {
        latest =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof com.sun.management.OperatingSystemMXBean system
                        ? Math.max(0, system.getCpuLoad())
                        : 0;
    }
}
