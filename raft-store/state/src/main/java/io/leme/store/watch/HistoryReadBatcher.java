package io.leme.store.watch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/// Combines reads of history: requests that arrive while a read is running share the next one, if
/// they start near the same revision. A thousand watchers of one key each, which reconnect together
/// after a restart, cost one read. With a read for each of them, the store would be so much further
/// by the last one that they would never catch up.
///
/// Belongs to the hub's thread, except for the reads themselves.
final class HistoryReadBatcher {
    static final int MOST_REQUESTS = 1024;

    /// The most revisions between requests of one read, so that none waits for much more than it
    /// needs.
    private static final long MOST_DISTANCE = 10_000;

    private final HistoryReader catchUp;
    private final Executor history;
    private final Consumer<Runnable> hub;
    private final Listener listener;
    private Queue<Waiting> waiting = new ArrayDeque<>();
    private boolean reading;

    /// Receives the result for a watcher, whose request started at revision `from`.
    @FunctionalInterface
    interface Listener {
        void completed(HubWatcher watcher, long from, HistoryReader.Result found);
    }

    private record Waiting(HubWatcher watcher, HistoryReader.Request request) {
        private boolean isNear(Waiting other) {
            return Math.abs(request.from() - other.request.from()) <= MOST_DISTANCE;
        }
    }

    /// @param history runs the reads
    /// @param hub runs tasks on the hub's thread
    HistoryReadBatcher(
            HistoryReader catchUp, Executor history, Consumer<Runnable> hub, Listener listener) {
        this.catchUp = catchUp;
        this.history = history;
        this.hub = hub;
        this.listener = listener;
    }

    /// @param starts ascending revisions at which a message has to begin, because other watchers
    ///   continue there
    void add(HubWatcher watcher, List<Long> starts) {
        HistoryReader.Request request =
                new HistoryReader.Request(watcher.selection, watcher.next, watcher.chunk, starts);
        waiting.add(new Waiting(watcher, request));
        startRead();
    }

    private void startRead() {
        if (reading || waiting.isEmpty()) {
            return;
        }
        reading = true;
        List<Waiting> batch = takeBatch();
        try {
            history.execute(() -> read(batch));
        } catch (RejectedExecutionException stopping) {
            // The member is closing, which ends all streams.
        }
    }

    private List<Waiting> takeBatch() {
        Waiting first = waiting.element();
        List<Waiting> near = new ArrayList<>();
        Queue<Waiting> others = new ArrayDeque<>();
        for (Waiting each : waiting) {
            boolean joins = near.size() < MOST_REQUESTS && each.isNear(first);
            (joins ? near : others).add(each);
        }
        waiting = others;
        return near;
    }

    // Errors of storage must reach the hub, or its watchers would wait for ever.
    @SuppressWarnings("IllegalCatch")
    private void read(List<Waiting> batch) {
        try {
            List<HistoryReader.Result> found =
                    catchUp.read(batch.stream().map(Waiting::request).toList());
            hub.accept(() -> completed(batch, found));
        } catch (RuntimeException | Error broken) {
            hub.accept(() -> {
                throw broken;
            });
        }
    }

    /// The next read starts after all results are delivered, so that watchers that need more share
    /// it.
    private void completed(List<Waiting> batch, List<HistoryReader.Result> found) {
        for (int i = 0; i < batch.size(); i++) {
            Waiting each = batch.get(i);
            listener.completed(each.watcher, each.request.from(), found.get(i));
        }
        reading = false;
        startRead();
    }
}
