package io.leme.store.follow;

import io.leme.store.base.Ticker;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Lets threads wait for a condition that others change. All waits here throw [StoreErrorException]
/// STOPPED when their thread is interrupted.
final class Waits {
    private final FollowThreads threads;
    private final Ticker ticker;
    private final Set<Thread> waiting = new LinkedHashSet<>();

    Waits(FollowThreads threads, Ticker ticker) {
        this.threads = threads;
        this.ticker = ticker;
    }

    /// Makes the waiting threads check their conditions again.
    synchronized void signal() {
        waiting.forEach(LockSupport::unpark);
        waiting.clear();
    }

    /// @return whether the condition holds
    boolean until(BooleanSupplier condition, Duration timeout) {
        long startNanos = ticker.nanos();
        try {
            for (enter(); !condition.getAsBoolean(); enter()) {
                long left = timeout.toNanos() - (ticker.nanos() - startNanos);
                if (left <= 0) {
                    return false;
                }
                // A lock in the condition may have used up the permit of a signal.
                if (isWaiting()) {
                    threads.parkNanos(left);
                }
                if (Thread.currentThread().isInterrupted()) {
                    throw stopped();
                }
            }
            return true;
        } finally {
            leave();
        }
    }

    private synchronized void enter() {
        waiting.add(Thread.currentThread());
    }

    private synchronized boolean isWaiting() {
        return waiting.contains(Thread.currentThread());
    }

    private synchronized void leave() {
        waiting.remove(Thread.currentThread());
    }

    /// Throws what the future has failed with.
    static <T> T result(Future<T> future) {
        try {
            return future.get();
        } catch (InterruptedException _) {
            throw stopped();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed);
        }
    }

    static StoreErrorException stopped() {
        Thread.currentThread().interrupt();
        return new StoreErrorException(StoreError.STOPPED);
    }
}
