package io.leme.store.base;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Keeps scheduled tasks until the test runs them, and starts no thread.
public final class ManualTimers extends ScheduledThreadPoolExecutor {
    private final List<Runnable> waiting = new ArrayList<>();

    public ManualTimers() {
        super(0);
    }

    /// Returns null, so a task can't be cancelled.
    @Override
    public synchronized ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        waiting.add(task);
        return null;
    }

    /// Runs the tasks that wait now, whatever their delay.
    ///
    /// @return whether there were any
    public boolean runAll() {
        List<Runnable> tasks = removeAll();
        tasks.forEach(Runnable::run);
        return !tasks.isEmpty();
    }

    public synchronized List<Runnable> removeAll() {
        List<Runnable> tasks = new ArrayList<>(waiting);
        waiting.clear();
        return tasks;
    }
}
