package org.apache.ratis.server.raftlog.segmented;

import java.io.IOException;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog.Task;
import org.apache.ratis.thirdparty.com.google.common.collect.ForwardingQueue;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.UncheckedAutoCloseable;
import org.jspecify.annotations.Nullable;

/// Runs the store's own steps before and after the tasks of the thread that writes the log.
/// Durability depends on them: they sync the directory, and mark a truncation while it runs.
///
/// Ratis has no hook for that. So this takes the place of the list inside that thread's queue, and
/// wraps each task that the thread takes out. The queue keeps its lock and its limits.
///
/// Tests: `DirectorySyncTest`, `SyncOrderTest`, `LargeEntryTest`.
public final class LogTasks extends ForwardingQueue<Task> {
    private static final UncheckedAutoCloseable NOTHING = () -> {};

    private final Queue<Task> waiting;
    private final Steps steps;
    private final Runnable beforeWrite;

    /// Reused, because the thread finishes a task before it takes the next.
    private final RunningTask running = new RunningTask();

    /// Each method is called before a task that changes the directory. The step that it returns
    /// runs after the task, also if that has failed, and before Ratis reports its outcome.
    public interface Steps {
        /// A segment is created or closed.
        UncheckedAutoCloseable rolling();

        UncheckedAutoCloseable purging();

        UncheckedAutoCloseable truncating();

        /// Runs the step before a task of this type, and returns the one after it.
        default UncheckedAutoCloseable begin(Class<?> type) {
            if (type == RatisInternals.START_TASK || type == RatisInternals.FINALIZE_TASK) {
                return rolling();
            }
            if (type == RatisInternals.PURGE_TASK) {
                return purging();
            }
            return type == RatisInternals.TRUNCATE_TASK ? truncating() : NOTHING;
        }
    }

    private LogTasks(Queue<Task> waiting, Steps steps, Runnable beforeWrite) {
        this.waiting = waiting;
        this.steps = steps;
        this.beforeWrite = beforeWrite;
    }

    /// Called once, before the server starts. Takes effect when the log is opened, before any other
    /// thread can use it. While it opens the log, Ratis queues a task only for one that ends before
    /// the state, and `LogInspection` has deleted such a log by then.
    ///
    /// @param beforeWrite runs before each entry is written
    @SuppressWarnings("unchecked")
    public static void install(RaftServer.Division division, Steps steps, Runnable beforeWrite) {
        Object state = RatisInternals.STATE.get(division);
        var original = (Supplier<RaftLog>) RatisInternals.LOG.get(state);
        Supplier<RaftLog> patched =
                () -> {
                    RaftLog log = original.get();
                    Object queue =
                            RatisInternals.WORKER_QUEUE.get(RatisInternals.LOG_WORKER.get(log));
                    var waiting = (Queue<Task>) RatisInternals.QUEUE_ELEMENTS.get(queue);
                    RatisInternals.QUEUE_ELEMENTS.set(
                            queue, new LogTasks(waiting, steps, beforeWrite));
                    return log;
                };
        RatisInternals.LOG.set(state, MemoizedSupplier.valueOf(patched));
    }

    @Override
    protected Queue<Task> delegate() {
        return waiting;
    }

    @Override
    public @Nullable Task poll() {
        running.task = waiting.poll();
        return running.task == null ? null : running;
    }

    private final class RunningTask extends Task {
        private @Nullable Task task;

        private Task task() {
            return Objects.requireNonNull(task);
        }

        @Override
        void execute() throws IOException {
            if (task().getClass() == RatisInternals.WRITE_TASK) {
                beforeWrite.run();
            }
            try (var _ = steps.begin(task().getClass())) {
                task().execute();
            }
        }

        @Override
        void done() {
            task().done();
        }

        @Override
        void failed(IOException failure) {
            task().failed(failure);
        }

        @Override
        long getEndIndex() {
            return task().getEndIndex();
        }

        @Override
        int getSerializedSize() {
            return task().getSerializedSize();
        }

        @Override
        public String toString() {
            return String.valueOf(task);
        }
    }

    /// A task that wakes the thread, and does nothing.
    public static final class EmptyLogTask extends Task {
        @Override
        void execute() {}

        @Override
        long getEndIndex() {
            return RaftLog.INVALID_LOG_INDEX;
        }
    }
}
