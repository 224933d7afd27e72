package io.leme.store.service;

import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/// Runs work that is too long for an event loop, on threads with a bounded queue. When the queue is
/// full, work is refused with etcd's TOO_MANY_REQUESTS.
public final class BoundedExecutor {
    private final Executor executor;

    /// @param executor throws [RejectedExecutionException] when its queue is full
    public BoundedExecutor(Executor executor) {
        this.executor = executor;
    }

    /// Queues `reading`. Never throws: errors complete the future.
    // Every exception must reach the caller, also one by a programming error.
    @SuppressWarnings("IllegalCatch")
    public <A> CompletableFuture<A> submit(Supplier<A> reading) {
        CompletableFuture<A> answer = new CompletableFuture<>();
        try {
            executor.execute(() -> {
                try {
                    answer.complete(reading.get());
                } catch (RuntimeException failure) {
                    answer.completeExceptionally(failure);
                }
            });
        } catch (RejectedExecutionException full) {
            answer.completeExceptionally(new StoreErrorException(StoreError.TOO_MANY_REQUESTS));
        }
        return answer;
    }
}
