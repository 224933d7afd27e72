package io.leme.gateway.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// The steps of a shutdown.
///
/// @param delay for which `/readyz` fails while requests are still served
/// @param sendRetryAfter whether later requests get 429, and not 503
/// @param watchGracePeriod over which the ends of watches are spread; zero to end all at once
/// @param drainTimeout for which other requests in progress are waited for
public record ShutdownSettings(
        Duration delay, boolean sendRetryAfter, Duration watchGracePeriod, Duration drainTimeout) {
    public static final ShutdownSettings AT_ONCE =
            new ShutdownSettings(Duration.ZERO, false, Duration.ZERO, Duration.ZERO);

    /// The most time that these steps take together.
    public Duration longest() {
        return delay.plus(Collections.max(List.of(watchGracePeriod, drainTimeout)));
    }
}
