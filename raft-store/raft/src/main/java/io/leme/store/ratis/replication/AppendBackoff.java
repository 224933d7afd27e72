package io.leme.store.ratis.replication;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/// The pauses of an appender whose follower refuses its messages or can't be reached. They stop
/// growing at 500 ms, so that a member that comes back hears from its leader soon.
///
/// Threads: any.
final class AppendBackoff {
    private static final int QUICK_ATTEMPTS = 10;
    private static final int FREQUENT_ATTEMPTS = 30;

    private final AtomicInteger failures = new AtomicInteger();

    /// @return the pause before the next attempt
    Duration failed() {
        int count = failures.updateAndGet(before -> Math.min(before, FREQUENT_ATTEMPTS) + 1);
        return Duration.ofMillis(
                count <= QUICK_ATTEMPTS ? 1 : count <= FREQUENT_ATTEMPTS ? 100 : 500);
    }

    void succeeded() {
        failures.set(0);
    }

    boolean isFailing() {
        return failures.get() > 0;
    }
}
