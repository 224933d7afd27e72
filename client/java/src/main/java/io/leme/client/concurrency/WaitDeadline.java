package io.leme.client.concurrency;

import io.leme.client.error.Await;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.ResultFuture;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The time at which a wait ends, as [System#nanoTime] counts it.
record WaitDeadline(long nanos) {
    /// Longer than any program runs.
    static final Duration NO_TIMEOUT = Duration.ofDays(36_500);

    static WaitDeadline after(Duration timeout) {
        return new WaitDeadline(System.nanoTime()).plus(timeout);
    }

    WaitDeadline plus(Duration time) {
        long added = Math.min(TimeUnit.NANOSECONDS.convert(time), NO_TIMEOUT.toNanos());
        return new WaitDeadline(nanos + Math.max(0, added));
    }

    boolean hasPassed() {
        return System.nanoTime() - nanos >= 0;
    }

    /// @throws StoreException if the future has failed
    <T> T await(CompletableFuture<T> future) throws InterruptedException, TimeoutException {
        try {
            return future.get(nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            return Await.answer(future);
        }
    }

    /// @throws StoreException if the read has failed, or has not ended in time
    <T> T response(CompletableFuture<T> read) throws InterruptedException {
        try {
            return await(read);
        } catch (TimeoutException late) {
            throw new StoreException(
                    ErrorFamily.NOT_NOW,
                    ErrorCode.DEADLINE_EXCEEDED,
                    "the store has not answered in time");
        } finally {
            read.cancel(false);
        }
    }

    /// Waits for a clean-up, whatever its outcome. An interrupt is kept for later, because threads
    /// usually clean up when they were interrupted.
    void awaitQuietly(Future<?> future) {
        boolean interrupted = false;
        while (!future.isDone() && !hasPassed() && ResultFuture.mayWait()) {
            try {
                future.get(nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException later) {
                interrupted = true;
            } catch (ExecutionException | TimeoutException ended) {
                break;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
