package org.apache.ratis.server.impl;

import java.util.concurrent.ExecutorService;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.LogTasks.EmptyLogTask;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ForwardingExecutorService;
import org.apache.ratis.util.DataQueue;

/// Wakes the thread that writes the log when the log is closed.
///
/// Ratis sets a flag, shuts that thread's executor down, and waits. An idle thread looks at the
/// flag once a second, so each stop of a member takes up to a second longer. An interrupt would
/// close the segment under a write, so the thread gets an empty task.
///
/// Test: `LogWorkerShutdownTest`.
public final class LogWorkerShutdown extends ForwardingExecutorService {
    private final ExecutorService executor;
    private final DataQueue<Object> tasks;

    @SuppressWarnings("unchecked") // the type of the tasks is not visible here
    private LogWorkerShutdown(Object worker) {
        executor = (ExecutorService) RatisInternals.WORKER_EXECUTOR.get(worker);
        tasks = (DataQueue<Object>) RatisInternals.WORKER_QUEUE.get(worker);
    }

    /// Called once, after the server has started.
    public static void install(RaftServer.Division division) {
        Object worker = RatisInternals.LOG_WORKER.get(division.getRaftLog());
        RatisInternals.WORKER_EXECUTOR.set(worker, new LogWorkerShutdown(worker));
    }

    @Override
    protected ExecutorService delegate() {
        return executor;
    }

    @Override
    public void shutdown() {
        // If the queue is full, the thread is awake.
        var _ = tasks.offer(new EmptyLogTask());
        executor.shutdown();
    }
}
