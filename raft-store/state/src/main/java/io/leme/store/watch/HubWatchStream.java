package io.leme.store.watch;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// The watchers of one client stream. Public methods may be called by any thread and queue a task
/// for the hub; everything else belongs to the hub's thread.
public final class HubWatchStream {
    final WatcherTable watchers = new WatcherTable();
    final WatchSendQueue sendQueue;
    final long maxBatchBytes;
    final WatchConnection connection;

    /// The unsynced watchers, beginning with the one that has waited longest for history.
    final SequencedSet<HubWatcher> unsynced = new LinkedHashSet<>();

    /// Whether its last turn of [UnsyncedWatchers] began at the oldest revision.
    boolean gathers;

    /// No synced watcher has a higher `next`.
    long highestNext;

    private final WatchHub hub;
    private final HistoryDelivery history;

    private boolean closed;

    HubWatchStream(
            WatchHub hub, HistoryDelivery history, WatchSink sink, WatchConnection connection) {
        this.connection = connection;
        this.hub = hub;
        this.history = history;
        this.maxBatchBytes = sink.maxBatchBytes();
        this.sendQueue = new WatchSendQueue(sink, connection.queued, hub::unflushed);
    }

    public void create(WatcherSpec request) {
        connection.execute(() -> {
            if (!closed) {
                hub.create(this, request);
                sendQueue.requestHandled();
            }
        });
    }

    /// Responds to a create request with an error.
    public void refuse(String reason) {
        connection.execute(() -> {
            hub.refuse(this, reason);
            sendQueue.requestHandled();
        });
    }

    public void cancel(long id) {
        connection.execute(() -> {
            hub.cancel(this, id);
            sendQueue.requestHandled();
        });
    }

    /// Requests one message with the revision up to which all watchers have received everything.
    /// None is sent while a watcher is unsynced, or without watchers.
    public void requestProgress() {
        connection.execute(() -> {
            hub.progress(this);
            sendQueue.requestHandled();
        });
    }

    /// Counts a request that needs no response.
    public void ignore() {
        connection.execute(sendQueue::requestHandled);
    }

    /// Sends progress notifications to the watchers that requested them.
    public void tick() {
        connection.execute(() -> hub.notifyProgress(this));
    }

    /// Has to be called when the sink is ready again.
    public void ready() {
        connection.execute(() -> {
            sendQueue.drain();
            history.serve(this);
        });
    }

    /// Ends all watchers. Nothing is sent afterwards; `last` runs once, on the hub's thread.
    public void close(Runnable last) {
        connection.execute(() -> {
            if (!closed) {
                closed = true;
                hub.closed(this);
                sendQueue.clear();
                last.run();
            }
        });
    }

    /// History is read only when the client has received most of what was queued.
    boolean takesHistory() {
        return !closed && !unsynced.isEmpty() && sendQueue.isBelowHalf();
    }
}
