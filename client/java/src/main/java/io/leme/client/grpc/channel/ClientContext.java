package io.leme.client.grpc.channel;

import io.leme.client.config.ClientSettings;
import io.leme.client.config.UserPassword;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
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
    private final LongSupplier nanoTime;
    private final @Nullable UserAuthentication authentication;

    /// @throws IllegalArgumentException if TLS files can't be read
    public ClientContext(ClientSettings settings, LongSupplier nanoTime) {
        this(settings, 0, nanoTime);
    }

    /// @param requestConnections see [io.leme.client.LemeClientBuilder#separateConnections]; 0 if
    ///   all calls share one connection
    /// @throws IllegalArgumentException if TLS files can't be read
    public ClientContext(ClientSettings settings, int requestConnections, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.executors = ClientExecutors.start(settings.executor());
        UserPassword user = settings.user();
        this.authentication =
                user == null
                        ? null
                        : new UserAuthentication(user, settings.timing().requestTimeout());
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
        UserAuthentication user = authentication;
        // A client has no token if authentication was off when it asked, as on a new follower.
        boolean refused =
                failure.is(ErrorReason.INVALID_AUTH_TOKEN)
                        || failure.text().equals(UserAuthentication.NO_USER);
        if (user == null || !refused) {
            return false;
        }
        user.expire();
        return true;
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
            LOG.error("a timer task of the client failed", bug);
        }
    }

    /// Completes a future, on the executor for futures.
    void completeFuture(Runnable completion) {
        executeOrRun(executors.futures(), completion);
    }

    /// Calls a listener, on the executor for listeners.
    public void callListener(Runnable call) {
        executeOrRun(executors.listeners(), call);
    }

    /// Runs the task on this thread if the executor rejects it, because callers wait for results
    /// and for last calls.
    private static void executeOrRun(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException full) {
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
