package io.leme.gateway.keys.space;

import io.leme.client.error.StoreException;
import io.leme.machinery.meta.status.ApiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes what a failed or cancelled call has left, all of which would also end with a lease.
final class Cleanup {
    private static final Logger LOG = LoggerFactory.getLogger(Cleanup.class);

    private Cleanup() {}

    /// Runs also on an interrupted thread, and only logs a failure.
    static void attempt(String what, Runnable work) {
        boolean interrupted = Thread.interrupted();
        try {
            work.run();
        } catch (StoreException | ApiException failure) {
            LOG.debug("Can't {}", what, failure);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
