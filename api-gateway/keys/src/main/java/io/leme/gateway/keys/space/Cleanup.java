package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes what a failed or cancelled call has left, all of which would also end with a lease.
final class Cleanup {
    private static final Logger LOG = LoggerFactory.getLogger(Cleanup.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private Cleanup() {}

    /// Runs also on an interrupted thread, and only logs a failure.
    static void attempt(String what, Runnable work) {
        var _ = needsRetry(what, work);
    }

    /// Like [#attempt], but goes on in the background for as long as the store is unavailable,
    /// because a call usually fails for that very reason. The work has to be harmless at any later
    /// time.
    static void untilDone(String what, Runnable work) {
        if (needsRetry(what, work)) {
            Thread.startVirtualThread(() -> {
                do {
                    LockSupport.parkNanos(PAUSE.toNanos());
                } while (needsRetry(what, work));
            });
        }
    }

    private static boolean needsRetry(String what, Runnable work) {
        boolean interrupted = Thread.interrupted();
        try {
            work.run();
            return false;
        } catch (StoreException | ApiException failure) {
            LOG.debug("Can't {}", what, failure);
            return failure instanceof StoreException store
                    && (store.family() == ErrorFamily.NOT_NOW
                            || store.family() == ErrorFamily.UNKNOWN_OUTCOME);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
