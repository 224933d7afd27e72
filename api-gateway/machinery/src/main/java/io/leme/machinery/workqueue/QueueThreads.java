package io.leme.machinery.workqueue;

import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.clock.Timers;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Runs the workers and the timers of one [WorkQueue]. No thread starts before it is needed.
///
/// @param stop run when the queue is closed
public record QueueThreads(String name, Executor workers, Timers timers, Runnable stop) {
    /// For work that mostly waits. Closing the queue interrupts it.
    public static QueueThreads virtual(String name) {
        var threads = Thread.ofVirtual().name(name).factory();
        return of(name, Executors.newThreadPerTaskExecutor(threads));
    }

    /// For work that may compute for long, because virtual threads are not preempted. Closing the
    /// queue interrupts it.
    public static QueueThreads platform(String name) {
        var threads = Thread.ofPlatform().daemon().name(name).factory();
        return of(name, Executors.newCachedThreadPool(threads));
    }

    private static QueueThreads of(String name, ExecutorService workers) {
        var timers = new SystemTimers(name);
        Runnable stop =
                () -> {
                    timers.close();
                    workers.shutdownNow();
                };
        return new QueueThreads(name, workers, timers, stop);
    }

    /// Virtual threads that keep the cluster busy while a key waits or is processed. Pauses take
    /// the clock's unscaled time. Closing the queue lets the current work end by itself.
    public static QueueThreads inCluster(String name, ClusterClock clock) {
        Executor workers =
                worker -> {
                    clock.beginWork();
                    Thread.ofVirtual().name(name).start(() -> runAndEnd(worker, clock));
                };
        return new QueueThreads(name, workers, clock.unscaledTimers(), () -> {});
    }

    private static void runAndEnd(Runnable worker, ClusterClock clock) {
        try {
            worker.run();
        } finally {
            clock.endWork();
        }
    }
}
