package io.leme.bench.load;

import java.io.IOException;
import java.time.Duration;

/// Waits for a condition.
public final class Polling {
    private static final int CHECK_MILLIS = 50;

    private Polling() {}

    public interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    /// @return false if the condition did not hold in time
    @SuppressWarnings("CanIgnoreReturnValueSuggester")
    public static boolean until(Duration bound, Condition condition)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + bound.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(CHECK_MILLIS);
        }
        return true;
    }
}
