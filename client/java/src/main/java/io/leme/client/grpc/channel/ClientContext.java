package io.leme.client.grpc.channel;

import io.leme.client.config.ClientSettings;
import io.leme.client.config.UserPassword;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.log.FailureLog;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Endpoints, executors and clock that all calls and streams of one client share.
public final class ClientContext implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientContext.class);

    private final EndpointPool pool;
    private final EndpointMonitor monitor;
    private final ClientExecutors executors;
    private final @Nullable Executor callers;
    private final boolean observed;
    private final LongSupplier nanoTime;
    private final @Nullable UserAuthentication authentication;

    /// @throws IllegalArgumentException if TLS files can't be read
    public ClientContext(ClientSettings settings, LongSupplier nanoTime) {
        this(settings, 0, null, nanoTime);
    }

    /// @param requestConnections see [io.leme.client.LemeClientBuilder#separateConnections]; 0 if
    ///   all calls share one connection
    /// @param password replaces the password of the settings; null to use that
    /// @throws IllegalArgumentException if TLS files can't be read
    public ClientContext(
            ClientSettings settings,
            int requestConnections,
            @Nullable Callable<String> password,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.executors = ClientExecutors.start();
        this.callers = settings.executor();
        this.observed = settings.observer() != null;
        UserPassword user = settings.user();
        this.authentication =
                user == null
                        ? null
                        : new UserAuthentication(
                                user.user(),
                                password == null ? user::password : password,
                                settings.timing().requestTimeout(),
                                executors.futures());
        try {
            this.pool =
                    new EndpointPool(
                            settings,
                            requestConnections,
                            executors.timer(),
                            nanoTime,
                            authentication);
        } catch (RuntimeException failure) {
            executors.close();
            throw failure;
        }
        this.monitor = new EndpointMonitor(pool.members(), nanoTime);
        if (pool.members().size() > 1) {
            Future<?> unused =
                    executors
                            .timer()
                            .scheduleWithFixedDelay(
                                    () -> runLogged(monitor::check),
                                    EndpointMonitor.CHECK_INTERVAL_MILLIS,
                                    EndpointMonitor.CHECK_INTERVAL_MILLIS,
                                    TimeUnit.MILLISECONDS);
        }
    }

    /// Whether a request that failed like this can succeed with a new token, which the next one
    /// asks for.
    public boolean renewsToken(StoreException failure) {
        return UserAuthentication.refusesToken(failure) && expireToken();
    }

    /// Lets the next request log in again.
    ///
    /// @return false if the client has no user
    public boolean expireToken() {
        if (authentication != null) {
            authentication.expire();
        }
        return authentication != null;
    }

    public EndpointPool pool() {
        return pool;
    }

    EndpointMonitor monitor() {
        return monitor;
    }

    /// Runs periodic tasks of the client itself. Its only thread must not be blocked.
    public ScheduledExecutorService timer() {
        return executors.timer();
    }

    public Backoff newBackoff() {
        return new Backoff(() -> ThreadLocalRandom.current().nextDouble());
    }

    /// The time in nanoseconds, as [System#nanoTime] counts it.
    public long now() {
        return nanoTime.getAsLong();
    }

    /// Runs a task of the client itself after a delay.
    ///
    /// @return false if the client is closed, so that the task will not run
    public boolean schedule(long delayMillis, Runnable task) {
        try {
            Future<?> unused =
                    timer().schedule(() -> runLogged(task), delayMillis, TimeUnit.MILLISECONDS);
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    private static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException bug) {
            FailureLog.error(LOG, "a timer task of the client failed", bug);
        }
    }

    boolean hasCallersExecutor() {
        return callers != null;
    }

    /// Whether code of the caller may run on the network threads.
    boolean callbacksMayBlockNetwork() {
        return callers != null || observed;
    }

    /// A copy of a future of the client, for a caller. Its dependent stages never run on the thread
    /// that completes the original, which may hold a lock.
    public <T> CompletableFuture<T> handOver(CompletableFuture<T> original) {
        if (original.isDone()) {
            return original.copy();
        }
        var copy = new ResultFuture<T>(this, CallKind.READ, now() + Long.MAX_VALUE / 2);
        var unused =
                original.whenCompleteAsync(
                        (value, failure) ->
                                copy.deliver(() -> {
                                    if (failure == null) {
                                        copy.complete(value);
                                    } else {
                                        copy.completeExceptionally(failure);
                                    }
                                }),
                        this::runOnOwnThread);
        return copy;
    }

    /// Completes a future, on the executor for futures.
    void completeFuture(Runnable completion) {
        execute(callers == null ? executors.futures() : callers, completion);
    }

    /// Where the methods of this listener are called.
    public Executor executorFor(Object listener) {
        Executor chosen =
                callers == null || listener instanceof InternalListener
                        ? executors.listeners()
                        : callers;
        return call -> execute(chosen, call);
    }

    /// Uses a thread of the client if the executor rejects the task, because callers wait for
    /// results and for last calls.
    private void execute(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException full) {
            runOnOwnThread(task);
        }
    }

    /// Runs the task on this thread if the client is closed.
    void runOnOwnThread(Runnable task) {
        try {
            executors.futures().execute(task);
        } catch (RejectedExecutionException closed) {
            task.run();
        }
    }

    /// Closes the connections, waiting at most 5 s for them, then the executors.
    @Override
    public void close() {
        pool.close();
        executors.close();
    }
}
