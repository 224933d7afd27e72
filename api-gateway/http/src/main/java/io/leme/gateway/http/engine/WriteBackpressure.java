package io.leme.gateway.http.engine;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits until Armeria has consumed the previous write, so that a slow client slows down the
/// source.
final class WriteBackpressure {
    private static final Logger LOG = LoggerFactory.getLogger(WriteBackpressure.class);

    private WriteBackpressure() {}

    /// @return false if the client has disconnected
    static boolean await(CompletableFuture<?> consumed) throws InterruptedException {
        try {
            consumed.get();
            return true;
        } catch (ExecutionException e) {
            LOG.trace("The client disconnected from its stream", e);
            return false;
        }
    }
}
