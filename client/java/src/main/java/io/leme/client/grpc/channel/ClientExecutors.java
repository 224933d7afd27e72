package io.leme.client.grpc.channel;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Executors of one client: a timer thread, and threads that complete futures and call listeners,
/// unless the caller provides an executor for that.
///
/// No task waits for a thread, because any callback may block. The requests in flight bound the
/// number of threads for futures. The watchers and kept leases bound the number of listener
/// threads, because each has one call at a time.
record ClientExecutors(
        ScheduledExecutorService timer, ExecutorService futures, ExecutorService listeners)
        implements AutoCloseable {
    private static final String PREFIX = "leme-client-";
    private static final long IDLE_SECONDS = 30;

    static ClientExecutors start() {
        var timer = new ScheduledThreadPoolExecutor(1, networkThreads("timer"));
        timer.setRemoveOnCancelPolicy(true);
        return new ClientExecutors(timer, onDemand("answers"), onDemand("listeners"));
    }

    private static ExecutorService onDemand(String name) {
        return new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                named(PREFIX + name + "-"));
    }

    /// For threads that other calls need, and that must therefore not wait for one.
    static ThreadFactory networkThreads(String name) {
        return new DefaultThreadFactory(PREFIX + name, true);
    }

    /// Whether this is one of the [#networkThreads], or of the event loops that gRPC shares between
    /// all clients. The event loops of an application's own Netty have other names.
    static boolean isOnNetworkThread() {
        return Thread.currentThread() instanceof FastThreadLocalThread thread
                && (thread.getName().startsWith(PREFIX) || thread.getName().startsWith("grpc-"));
    }

    private static ThreadFactory named(String prefix) {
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
        futures.shutdown();
        listeners.shutdown();
    }
}
