package io.leme.store.storage;

import java.time.Duration;
import java.util.function.LongFunction;

/// Called after each file of a verification, which it may delay, or end by throwing.
@FunctionalInterface
public interface VerificationProgress<E extends Exception> {
    VerificationProgress<RuntimeException> NONE = _ -> {};

    void verified(long fileBytes) throws E;

    /// @param pauseAfter gets the bytes of a file
    static VerificationProgress<InterruptedException> pausing(LongFunction<Duration> pauseAfter) {
        return bytes -> Thread.sleep(pauseAfter.apply(bytes));
    }
}
