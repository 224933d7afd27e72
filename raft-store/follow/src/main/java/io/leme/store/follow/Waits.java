package io.leme.store.follow;

import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// Lets threads wait for a condition that others change. All waits here throw [StoreErrorException]
/// STOPPED when their thread is interrupted.
final class Waits {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /// Makes the waiting threads check their conditions again.
    void signal() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// @return whether the condition holds
    boolean until(BooleanSupplier condition, Duration timeout) {
        lock.lock();
        try {
            for (long left = timeout.toNanos();
                    !condition.getAsBoolean();
                    left = changed.awaitNanos(left)) {
                if (left <= 0) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException _) {
            throw stopped();
        } finally {
            lock.unlock();
        }
    }

    static void acquire(Semaphore permits) {
        try {
            if (!permits.tryAcquire(Replica.TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new StoreErrorException(StoreError.TOO_MANY_REQUESTS);
            }
        } catch (InterruptedException _) {
            throw stopped();
        }
    }

    static void pause(Duration time) {
        new Waits().until(() -> false, time);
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

    static boolean endsWithin(CompletableFuture<?> future, Duration timeout) {
        return result(
                future.handle((_, _) -> true)
                        .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS));
    }

    static StoreErrorException stopped() {
        Thread.currentThread().interrupt();
        return new StoreErrorException(StoreError.STOPPED);
    }
}
