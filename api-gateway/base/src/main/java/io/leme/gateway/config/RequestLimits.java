package io.leme.gateway.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// How long requests may take, and how many may run at once.
///
/// @param timeout of requests that are not long-running
/// @param minWatchTimeout a watch that names no timeout lasts between this and twice as long
/// @param maxReading concurrent requests that read; 0 for no limit
/// @param maxMutating concurrent other requests; 0 for no limit
/// @param priorityAndFairness whether the priority levels share the sum of both limits instead
public record RequestLimits(
        Duration timeout,
        Duration minWatchTimeout,
        int maxReading,
        int maxMutating,
        boolean priorityAndFairness) {
    public static final RequestLimits STANDARD =
            new RequestLimits(Duration.ofMinutes(1), Duration.ofMinutes(30), 400, 200, true);

    /// The seats of all priority levels.
    public int seats() {
        return Math.clamp((long) maxReading + maxMutating, 1, Integer.MAX_VALUE);
    }

    /// How long a request waits for a seat: a quarter of its timeout and a minute at most, as in
    /// kube-apiserver.
    public Duration seatWait() {
        return Collections.min(List.of(timeout.dividedBy(4), Duration.ofMinutes(1)));
    }
}
