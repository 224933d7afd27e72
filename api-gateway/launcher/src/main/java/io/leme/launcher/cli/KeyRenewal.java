package io.leme.launcher.cli;

import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/// Renews certificates whenever the time of day has moved by an hour, ahead or back. So those that
/// were issued by a wrong clock are replaced within seconds of its correction.
final class KeyRenewal implements PeriodicTask.Task {
    private static final Duration CLOCK_POLL = Duration.ofSeconds(5);
    private static final Duration INTERVAL = Duration.ofHours(1);

    private final InstantSource clock;
    private final PeriodicTask.Task renewal;

    /// Empty at first, because the clock may have been set since the certificates were checked.
    private Optional<Instant> renewed = Optional.empty();

    KeyRenewal(InstantSource clock, PeriodicTask.Task renewal) {
        this.clock = clock;
        this.renewal = renewal;
    }

    static PeriodicTask start(PeriodicTask.Task renewal) {
        return PeriodicTask.start(
                "key-renewal", CLOCK_POLL, new KeyRenewal(Clock.systemUTC(), renewal));
    }

    @Override
    public void run() throws IOException {
        Instant now = clock.instant();
        if (renewed.isEmpty()
                || Duration.between(renewed.get(), now).abs().compareTo(INTERVAL) >= 0) {
            renewal.run();
            renewed = Optional.of(now);
        }
    }
}
