package io.leme.client.grpc.channel;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Executors of one client: a timer thread and, unless the caller provides an executor, threads
/// that complete futures and call listeners.
///
/// Futures and listeners have separate threads, because a listener may block, and may wait for a
/// future. The requests in flight bound the number of futures that wait for a thread. The watchers
/// and kept leases bound the number of listener threads, because each has one call at a time.
///
/// @param owned executors to shut down with the client
record ClientExecutors(
        ScheduledExecutorService timer,
        Executor futures,
        Executor listeners,
        List<ExecutorService> owned)
        implements AutoCloseable {
    private static final int MIN_FUTURE_THREADS = 4;
    private static final long IDLE_SECONDS = 30;

    static ClientExecutors start(@Nullable Executor callers) {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, named("leme-client-timer-"));
        timer.setRemoveOnCancelPolicy(true);
        if (callers != null) {
            return new ClientExecutors(timer, callers, callers, List.of());
        }
        ExecutorService futures = futureThreads();
        ExecutorService listeners = listenerThreads();
        return new ClientExecutors(timer, futures, listeners, List.of(futures, listeners));
    }

    private static ExecutorService futureThreads() {
        int size = Math.max(MIN_FUTURE_THREADS, Runtime.getRuntime().availableProcessors());
        ThreadPoolExecutor threads =
                new ThreadPoolExecutor(
                        size,
                        size,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        named("leme-client-answers-"));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    private static ExecutorService listenerThreads() {
        return new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                named("leme-client-listeners-"));
    }

    static ThreadFactory named(String prefix) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, prefix + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    /// Tasks that were submitted or scheduled still run, so that every request gets a result.
    @Override
    public void close() {
        timer.shutdown();
        owned.forEach(ExecutorService::shutdown);
    }
}
