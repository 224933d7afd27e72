package io.leme.store.tracing;

import java.time.Duration;
import java.time.Instant;

/// Converts monotonic times to wall-clock times, by one moment that is known in both.
record WallClock(Instant moment, long momentNanos) {

    Instant at(long nanos) {
        return moment.minus(Duration.ofNanos(momentNanos - nanos));
    }
}
