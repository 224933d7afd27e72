package io.leme.store.ratis;

import io.leme.store.ratis.transport.PeerEventLoop;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The threads of a member's log, besides Ratis' own.
///
/// @param calling the event loop of outgoing connections
/// @param serving that of incoming ones. With enough processors it is a second thread, so that a
///   leader sends heartbeats (outgoing) and checkpoints (incoming) on different threads.
/// @param ticks the periodic checks of the leadership: nothing that clients wait for delays them
/// @param health the rounds of the judgment of health
/// @param timer retries and events: short tasks only
/// @param completions continuations of callers, and other tasks that may block: a thread each
/// @param slow flushes and checkpoints, one after the other
record RaftThreads(
        PeerEventLoop calling,
        PeerEventLoop serving,
        ScheduledExecutorService ticks,
        ScheduledExecutorService health,
        ScheduledExecutorService timer,
        ExecutorService completions,
        ExecutorService slow)
        implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private static final int PROCESSORS_FOR_TWO_LOOPS = 6;

    static RaftThreads start(String member, Duration electionTimeout) {
        var calling = new PeerEventLoop(electionTimeout);
        boolean twoLoops = Runtime.getRuntime().availableProcessors() >= PROCESSORS_FOR_TWO_LOOPS;
        return new RaftThreads(
                calling,
                twoLoops ? new PeerEventLoop(electionTimeout) : calling,
                scheduler("raft-tick-" + member),
                scheduler("raft-health-" + member),
                scheduler("raft-timer-" + member),
                Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("raft-completion-", 0).factory()),
                Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().daemon().name("raft-slow-" + member).factory()));
    }

    private static ScheduledExecutorService scheduler(String name) {
        ScheduledThreadPoolExecutor scheduler =
                new ScheduledThreadPoolExecutor(
                        1, Thread.ofPlatform().daemon().name(name).factory());
        scheduler.setRemoveOnCancelPolicy(true);
        scheduler.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return scheduler;
    }

    /// Runs a short task after both loops have read their pending messages.
    void afterReading(Runnable task) {
        var _ = calling.execute(() -> serving.execute(task));
    }

    @Override
    public void close() {
        health.shutdownNow();
        ticks.shutdownNow();
        timer.shutdownNow();
        slow.shutdown();
        completions.shutdown();
        serving.close();
        calling.close();
        try {
            // The state is closed next, and a flush may be running.
            if (!slow.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                slow.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
