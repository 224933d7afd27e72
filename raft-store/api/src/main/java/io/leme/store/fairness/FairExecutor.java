package io.leme.store.fairness;

import io.leme.store.base.Ticker;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs a few tasks at a time, and shares their measured time among flows. A long task calls
/// [#checkpoint], where it pauses during the turns of others and ends if its caller has gone.
///
/// A paused task keeps its thread and its memory, so their number is limited. At the limit, no task
/// starts until another has ended. A task never pauses for one of its own flow.
///
/// Threads: any.
public final class FairExecutor implements AutoCloseable {
    static final long SLICE_NANOS = 2_000_000;

    /// A task reads the clock once per this many checkpoints.
    static final int CHECKPOINTS_PER_CHECK = 64;

    private final Limits limits;
    private final Ticker ticker;
    private final ExecutorService threads;

    // Guarded by `this`. Tasks are queued only while `running` is at its limit.
    private final FairQueue<Task> queue;
    private int running;
    private int paused;
    private boolean closed;

    /// The maximum number of tasks in each state.
    public record Limits(int running, int paused, int queued) {}

    /// @param created is called with each new thread
    public FairExecutor(String name, Limits limits, Ticker ticker, Consumer<Thread> created) {
        this.limits = limits;
        this.ticker = ticker;
        this.queue = new FairQueue<>(SLICE_NANOS, limits.queued());
        this.threads =
                Executors.newFixedThreadPool(
                        limits.running() + limits.paused(),
                        work -> {
                            var thread = new TaskThread(work, name);
                            created.accept(thread);
                            return thread;
                        });
    }

    /// May pause the current task, so the caller must hold no lock. Does nothing on other threads.
    ///
    /// @throws StoreErrorException if the task's call is cancelled
    public static void checkpoint() {
        if (Thread.currentThread() instanceof TaskThread thread && thread.task != null) {
            thread.task.checkpoint();
        }
    }

    /// Whether the current thread runs a task, and others wait for a turn.
    public static boolean isHoldingUpOthers() {
        return Thread.currentThread() instanceof TaskThread thread
                && thread.task != null
                && thread.task.isHoldingUpOthers();
    }

    /// @throws RejectedExecutionException if the queue has no room for this flow, or is closed
    public synchronized void execute(Requester requester, Runnable work) {
        var task = new Task(requester, work);
        if (closed || !queue.hasRoom(task.flow)) {
            throw new RejectedExecutionException();
        }
        if (running < limits.running()) {
            running++;
            start(task);
        } else {
            queue.addLast(task.flow, task);
        }
    }

    /// Starts or resumes a task.
    private void start(Task task) {
        if (task.started) {
            paused--;
            task.turn.release();
        } else {
            threads.execute(() -> runFrom(task));
        }
    }

    private void runFrom(Task first) {
        var thread = (TaskThread) Thread.currentThread();
        Task task = first;
        try {
            while (task != null) {
                thread.task = task;
                task.started = true;
                task.beginSlice();
                task.work.run();
                task = finish(task, true);
            }
        } finally {
            thread.task = null;
            if (task != null) {
                var _ = finish(task, false);
            }
        }
    }

    /// Passes the turn on.
    ///
    /// @return the task that this thread runs next, if any
    private synchronized @Nullable Task finish(Task task, boolean threadGoesOn) {
        queue.charge(task.flow, ticker.nanos() - task.sinceNanos);
        if (queue.size() == 0) {
            running--;
            return null;
        }
        Task next = queue.remove();
        if (threadGoesOn && !next.started) {
            return next;
        }
        start(next);
        return null;
    }

    /// @return whether the task has to wait for its next turn
    private synchronized boolean endSlice(Task task, long nanos) {
        queue.charge(task.flow, nanos);
        Task next = queue.peek();
        if (next == null
                || next.flow.equals(task.flow)
                || (!next.started && paused == limits.paused())) {
            return false;
        }
        start(queue.remove());
        queue.addFirst(task.flow, task);
        paused++;
        return true;
    }

    /// Drops the tasks that have not started. The others end at a checkpoint.
    @Override
    public synchronized void close() {
        closed = true;
        queue.removeWhile(_ -> true).forEach(task -> task.turn.release());
        threads.shutdownNow();
    }

    private final class Task {
        final Requester requester;
        final Flow flow;
        final Runnable work;
        final Semaphore turn = new Semaphore(0);
        boolean started;
        int checkpoints;

        /// The time at which the task's current time slice or wait began.
        long sinceNanos = ticker.nanos();

        Task(Requester requester, Runnable work) {
            this.requester = requester;
            this.flow = requester.flow();
            this.work = work;
        }

        boolean isHoldingUpOthers() {
            synchronized (FairExecutor.this) {
                return queue.size() > 0;
            }
        }

        void beginSlice() {
            long nowNanos = ticker.nanos();
            if (nowNanos - sinceNanos > Requester.HELD_BACK_NANOS) {
                requester.heldBack();
            }
            sinceNanos = nowNanos;
        }

        void checkpoint() {
            if (checkpoints++ % CHECKPOINTS_PER_CHECK == 0) {
                check();
            }
        }

        private void check() {
            if (Thread.currentThread().isInterrupted()) {
                throw new StoreErrorException(StoreError.STOPPED);
            }
            if (requester.isCancelled()) {
                throw new StoreErrorException(StoreError.TIMEOUT);
            }
            long nanos = ticker.nanos() - sinceNanos;
            if (nanos >= SLICE_NANOS) {
                sinceNanos += nanos;
                if (endSlice(this, nanos)) {
                    turn.acquireUninterruptibly();
                    beginSlice();
                }
            }
        }
    }

    /// Holds its task in a field, because a checkpoint comes with every row of a scan.
    private static final class TaskThread extends Thread {
        @Nullable Task task;

        TaskThread(Runnable work, String name) {
            super(work, name);
            setDaemon(true);
        }
    }
}
