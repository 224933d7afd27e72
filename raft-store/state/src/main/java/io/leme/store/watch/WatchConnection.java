package io.leme.store.watch;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.Executor;

/// Holds the share that the streams of one connection have of the hub's time and memory.
///
/// Threads: any may call [#execute]; the fields belong to the hub's thread unless they say
/// otherwise.
final class WatchConnection implements Executor {
    /// Revisions and the tasks of others wait behind at most so many tasks of one connection.
    static final int MAX_QUEUED_TASKS = 64;

    final Object id;
    final QueuedEvents queued;

    /// The streams that wait for history, in the order of their turns.
    final SequencedSet<HubWatchStream> catchingUp = new LinkedHashSet<>();

    long watcherBytes;

    /// This count is guarded by the monitor of the hub's map of connections.
    int streams;

    private final Executor hub;

    /// This queue and `queuedTasks` are guarded by `this`. Each stream has only a few pending
    /// tasks.
    private final Queue<Runnable> heldBack = new ArrayDeque<>();

    private int queuedTasks;

    /// @param hub queues tasks for the hub's thread
    WatchConnection(Object id, QueuedEvents queued, Executor hub) {
        this.id = id;
        this.queued = queued;
        this.hub = hub;
    }

    /// Runs tasks on the hub's thread, in order.
    @Override
    public synchronized void execute(Runnable task) {
        if (queuedTasks == MAX_QUEUED_TASKS) {
            heldBack.add(task);
            return;
        }
        queuedTasks++;
        hub.execute(() -> {
            admitNext();
            task.run();
        });
    }

    private synchronized void admitNext() {
        queuedTasks--;
        if (!heldBack.isEmpty()) {
            execute(heldBack.remove());
        }
    }
}
