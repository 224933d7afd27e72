package io.leme.gateway.storage;

import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/// A read of the store on a thread of its own, which belongs to no request.
public final class BackgroundRead<T> {
    private final FutureTask<T> task;

    private BackgroundRead(FutureTask<T> task) {
        this.task = task;
    }

    public static <T> BackgroundRead<T> start(Supplier<T> read) {
        var task = new FutureTask<>(read::get);
        Thread.ofVirtual().name("background-read").start(task);
        return new BackgroundRead<>(task);
    }

    /// Returns the result, or throws what the read has thrown.
    ///
    /// @throws ApiException Timeout if the caller is interrupted, which cancels the read
    public T await() {
        try {
            return task.get();
        } catch (InterruptedException stopped) {
            task.cancel(true);
            Thread.currentThread().interrupt();
            throw new ApiException(
                    ApiErrors.timeout("the request was cancelled").status(), stopped);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed);
        }
    }
}
