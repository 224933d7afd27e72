package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes what a failed or cancelled call has left, all of which would also end with a lease.
///
/// Threads: any. One of its own runs while work waits.
final class Cleanup {
    private static final Logger LOG = LoggerFactory.getLogger(Cleanup.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Set<Integer> PASSING = Set.of(429, 503, 504);

    /// Further work is left to its leases.
    private static final int MAX_WAITING = 10_000;

    /// Each returns whether it has to be run again. The first stays here while it runs.
    private final Queue<BooleanSupplier> waiting = new ArrayDeque<>();

    /// Whether a step may succeed when it is repeated.
    ///
    /// @param failure a [StoreException] or an [ApiException]
    static boolean isPassing(RuntimeException failure) {
        return failure instanceof StoreException store
                ? store.family() == ErrorFamily.NOT_NOW
                        || store.family() == ErrorFamily.UNKNOWN_OUTCOME
                : PASSING.contains(((ApiException) failure).status().code());
    }

    /// Runs also on an interrupted thread, and only logs a failure.
    static void attempt(String what, Runnable work) {
        var _ = needsRetry(what, work);
    }

    /// Like [#attempt], but goes on in the background for as long as the store is unavailable,
    /// because a call usually fails for that very reason. The work has to be harmless at any later
    /// time.
    void untilDone(String what, Runnable work) {
        if (needsRetry(what, work)) {
            synchronized (this) {
                if (waiting.isEmpty()) {
                    Thread.startVirtualThread(this::retry);
                }
                if (waiting.size() < MAX_WAITING) {
                    waiting.add(() -> needsRetry(what, work));
                }
            }
        }
    }

    private void retry() {
        for (BooleanSupplier work = next(false); work != null; work = next(true)) {
            while (work.getAsBoolean()) {
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private synchronized @Nullable BooleanSupplier next(boolean firstIsDone) {
        if (firstIsDone) {
            waiting.remove();
        }
        return waiting.peek();
    }

    private static boolean needsRetry(String what, Runnable work) {
        boolean interrupted = Thread.interrupted();
        try {
            work.run();
            return false;
        } catch (StoreException | ApiException failure) {
            LOG.debug("Can't {}", what, failure);
            return failure instanceof StoreException && isPassing(failure);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
