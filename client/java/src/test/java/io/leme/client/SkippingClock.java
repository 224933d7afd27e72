package io.leme.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// The time of a client, which a test moves ahead instead of waiting.
public final class SkippingClock {
    private final AtomicLong skippedNanos = new AtomicLong();

    /// Builds a client on this clock, with a request timeout that no test reaches.
    public LemeClient connect(String endpoint) {
        return LemeClient.builder()
                .endpoints(endpoint)
                .requestTimeout(Duration.ofHours(1))
                .build(() -> System.nanoTime() + skippedNanos.get());
    }

    public void skipSeconds(long seconds) {
        skippedNanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }
}
