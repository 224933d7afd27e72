package io.leme.client.grpc.channel;

import java.util.function.DoubleSupplier;

/// Computes the delays between attempts: each is twice as long as the previous one, up to a limit,
/// with random jitter, so that clients that failed together don't retry together. Not thread-safe.
public final class Backoff {
    private static final long MIN_MILLIS = 25;
    private static final long MAX_MILLIS = 1000;
    private static final double JITTER = 0.25;

    private final DoubleSupplier random;
    private long baseMillis = MIN_MILLIS;

    /// @param random from 0 to 1
    public Backoff(DoubleSupplier random) {
        this.random = random;
    }

    public long nextMillis() {
        long base = baseMillis;
        baseMillis = Math.min(MAX_MILLIS, base * 2);
        return Math.round(base * (1 - JITTER + 2 * JITTER * random.getAsDouble()));
    }

    public void reset() {
        baseMillis = MIN_MILLIS;
    }
}
