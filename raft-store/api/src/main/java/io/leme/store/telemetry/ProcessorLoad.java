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

    /// Negative while the load is unknown.
    private volatile double latest = -1;

    private ProcessorLoad(Ticker ticker) {
        this.ticker = ticker;
        measuredNanos = new AtomicLong(ticker.nanos() - INTERVAL.toNanos());
    }

    /// 0 while the load is unknown.
    @Override
    public double getAsDouble() {
        return Math.max(0, latest());
    }

    /// False while the load is unknown.
    public boolean isBelow(double limit) {
        double load = latest();
        return load >= 0 && load < limit;
    }

    private double latest() {
        long now = ticker.nanos();
        long measured = measuredNanos.get();
        if (now - measured >= INTERVAL.toNanos() && measuredNanos.compareAndSet(measured, now)) {
            Thread.ofVirtual().name("processor-load").start(this::measure);
        }
        return latest;
    }

    private void measure() {
        latest =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof com.sun.management.OperatingSystemMXBean system
                        ? system.getCpuLoad()
                        : -1;
    }
}
