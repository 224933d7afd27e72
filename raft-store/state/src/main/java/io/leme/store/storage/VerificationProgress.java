package io.leme.store.storage;

import java.util.concurrent.TimeUnit;

/// Called after each file of a verification, which it may delay, or end by throwing.
@FunctionalInterface
public interface VerificationProgress<E extends Exception> {
    VerificationProgress<RuntimeException> NONE = _ -> {};

    void verified(long fileBytes) throws E;

    /// Keeps the average rate below `bytesPerSecond`.
    static VerificationProgress<InterruptedException> limitedTo(long bytesPerSecond) {
        if (bytesPerSecond <= 0) {
            throw new IllegalArgumentException("the rate is not positive: " + bytesPerSecond);
        }
        // A sleep of no time would ignore an interrupt.
        return bytes -> TimeUnit.NANOSECONDS.sleep(1 + (long) (1e9 * bytes / bytesPerSecond));
    }
}
