package io.leme.testbed.load;

import java.time.Duration;

/// Waits for a condition.
public final class Polling {
    public static final Duration NORMAL = Duration.ofMillis(50);

    /// The interval for waits whose length is measured.
    public static final Duration FAST = Duration.ofMillis(5);

    private Polling() {}

    public interface Condition<E extends Exception> {
        boolean holds() throws E, InterruptedException;
    }

    /// @return false if the condition did not hold in time
    public static <E extends Exception> boolean until(Duration bound, Condition<E> condition)
            throws E, InterruptedException {
        return until(bound, NORMAL, condition);
    }

    public static <E extends Exception> boolean until(
            Duration bound, Duration interval, Condition<E> condition)
            throws E, InterruptedException {
        long deadline = System.nanoTime() + bound.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(interval);
        }
        return true;
    }
}
