package io.leme.client.grpc.channel;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A future that the client gives to callers. Every blocking method waits for one.
///
/// It completes on the client's executor, unless a thread waits for it: then a thread of the client
/// completes it, because the waiting thread may be the only one that the executor has.
public final class ResultFuture<T> extends CompletableFuture<T> {
    /// Lets gRPC report a timeout first, because it knows whether the request was sent.
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ClientContext context;
    private final CallKind kind;
    private final long deadlineNanos;
    private volatile @Nullable Runnable completion;
    private volatile boolean detached;
    private volatile boolean abandoned;

    ResultFuture(ClientContext context, CallKind kind, long deadlineNanos) {
        this.context = context;
        this.kind = kind;
        this.deadlineNanos = deadlineNanos;
    }

    /// Lets a future complete without the caller's executor, for work of the client itself.
    public static <T> CompletableFuture<T> detach(CompletableFuture<T> future) {
        if (future instanceof ResultFuture<T> result && result.context.hasCallersExecutor()) {
            result.detached = true;
            Runnable queued = result.completion;
            if (queued != null && !result.isDone()) {
                result.context.runOnOwnThread(queued);
            }
        }
        return future;
    }

    /// False on a thread that the response may need.
    public static boolean mayWait() {
        return !ClientExecutors.isOnNetworkThread();
    }

    /// @param task completes this future, and may run twice
    void deliver(Runnable task) {
        completion = task;
        if (detached) {
            context.runOnOwnThread(task);
        } else {
            context.completeFuture(task);
        }
    }

    /// Whether nobody wants the response any more.
    boolean isAbandoned() {
        return abandoned || isCancelled();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        beforeWait();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        beforeWait();
        return super.get(timeout, unit);
    }

    @Override
    public T join() {
        beforeWait();
        return super.join();
    }

    private void beforeWait() {
        if (isDone()) {
            return;
        }
        if (!mayWait()) {
            abandon(
                    ErrorFamily.BROKEN,
                    ErrorCode.CANCELLED,
                    "a callback on a network thread must not wait for the store");
            return;
        }
        var unused = detach(this);
        if (context.callbacksMayBlockNetwork()) {
            enforceDeadline();
        }
    }

    /// gRPC's own timeout needs the network thread.
    private void enforceDeadline() {
        var timeout = new CompletableFuture<Boolean>();
        var unusedEnd = whenComplete((value, failure) -> timeout.complete(false));
        long nanosLeft = Math.max(0, deadlineNanos - context.now()) + GRACE_NANOS;
        var unused =
                timeout.completeOnTimeout(true, nanosLeft, TimeUnit.NANOSECONDS)
                        .thenAccept(late -> {
                            if (late) {
                                context.runOnOwnThread(this::timeOut);
                            }
                        });
    }

    private void timeOut() {
        abandon(
                ErrorFamily.NOT_NOW,
                ErrorCode.DEADLINE_EXCEEDED,
                "the request timed out while the network thread was busy");
    }

    private void abandon(ErrorFamily ofRead, ErrorCode code, String text) {
        abandoned = true;
        ErrorFamily family = kind == CallKind.READ ? ofRead : ErrorFamily.UNKNOWN_OUTCOME;
        completeExceptionally(new StoreException(family, code, text));
    }
}
