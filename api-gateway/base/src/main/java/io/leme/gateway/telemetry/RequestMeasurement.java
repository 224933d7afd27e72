package io.leme.gateway.telemetry;

import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Collects metrics about the request of the current thread. Outside of a measured request the
/// static methods record nothing.
///
/// Threads: one at a time.
public final class RequestMeasurement {
    private static final ScopedValue<RequestMeasurement> CURRENT = ScopedValue.newInstance();

    private final LongSupplier nanoTime;
    private final HighWaterMark inFlight;
    private final ProbeMetrics probes;
    private long excludedNanos;
    private boolean admitted;
    private boolean terminated;

    RequestMeasurement(HighWaterMark inFlight, ProbeMetrics probes, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.inFlight = inFlight;
        this.probes = probes;
    }

    /// Handles the request. It is no longer in flight when this returns.
    public <T> T around(Supplier<T> handling) {
        try {
            return ScopedValue.where(CURRENT, this).call(handling::get);
        } finally {
            end();
        }
    }

    /// Like [#markAdmitted], for a request without a thread that has waited so long for its seat.
    public void admitAfter(long waitedNanos) {
        excludedNanos += waitedNanos;
        admit();
    }

    /// The request is no longer in flight.
    public void end() {
        if (admitted) {
            inFlight.add(-1);
        }
    }

    /// Work that reports to the request of this thread, although another runs it while this one
    /// waits.
    public static <T> Supplier<T> carry(Supplier<T> work) {
        if (!CURRENT.isBound()) {
            return work;
        }
        RequestMeasurement measurement = CURRENT.get();
        return () -> ScopedValue.where(CURRENT, measurement).call(work::get);
    }

    /// Runs work whose time the server does not answer for, such as the call of a webhook.
    public static <T> T excluding(Supplier<T> work) {
        if (!CURRENT.isBound()) {
            return work.get();
        }
        RequestMeasurement current = CURRENT.get();
        long start = current.nanoTime.getAsLong();
        try {
            return work.get();
        } finally {
            current.excludedNanos += current.nanoTime.getAsLong() - start;
        }
    }

    /// The request has passed the limits of concurrency, and is in flight until it is answered.
    public static void markAdmitted() {
        if (CURRENT.isBound()) {
            CURRENT.get().admit();
        }
    }

    /// The server ends the request to protect itself: it is one too many, or has taken too long.
    public static void markTerminated() {
        if (CURRENT.isBound()) {
            CURRENT.get().terminated = true;
        }
    }

    /// @param probe such as `readyz`
    /// @param check one of the names that the probe has
    public static void recordHealthCheck(String probe, String check, boolean passed) {
        if (CURRENT.isBound()) {
            CURRENT.get().probes.record(probe, check, passed);
        }
    }

    public boolean isTerminated() {
        return terminated;
    }

    long excludedNanos() {
        return excludedNanos;
    }

    private void admit() {
        if (!admitted) {
            admitted = true;
            inFlight.add(1);
        }
    }
}
