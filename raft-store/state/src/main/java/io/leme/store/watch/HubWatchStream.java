package io.leme.store.watch;

import java.util.LinkedHashMap;
import java.util.Map;

/// The watchers of one client stream. Public methods may be called by any thread and queue a task
/// for the hub; everything else belongs to the hub's thread.
public final class HubWatchStream {
    /// The most reads of history that one stream may have pending. Streams share reads, whose size
    /// is bounded.
    private static final int MOST_READS = HistoryReadBatcher.MOST_REQUESTS;

    /// Watchers with no more queued bytes than this are not backlogged: it is what a few rounds of
    /// delivery produce.
    private static final long FEW_BYTES = 256 * 1024;

    final WatcherTable watchers = new WatcherTable();
    final WatchSendQueue sendQueue;
    final boolean isQuick;
    private final WatchHub hub;
    private final HistoryDelivery history;

    /// The number of unsynced watchers for each selection.
    private final Map<EventSelection, Integer> unsynced = new LinkedHashMap<>();

    /// The number of watchers that are counted as backlogged.
    private int backlogged;

    private int reads;
    private boolean closed;

    HubWatchStream(WatchHub hub, HistoryDelivery history, WatchSink sink, QueuedEvents queued) {
        this.hub = hub;
        this.history = history;
        this.isQuick = sink.isQuick();
        this.sendQueue = new WatchSendQueue(sink, queued, hub::unflushed, this::updateBacklog);
    }

    public void create(WatcherSpec request) {
        hub.run(() -> {
            if (!closed) {
                hub.create(this, request);
                sendQueue.requestHandled();
            }
        });
    }

    /// Responds to a create request with an error.
    public void refuse(String reason) {
        hub.run(() -> {
            hub.refuse(this, reason);
            sendQueue.requestHandled();
        });
    }

    public void cancel(long id) {
        hub.run(() -> {
            hub.cancel(this, id);
            sendQueue.requestHandled();
        });
    }

    /// Requests one message with the revision up to which all watchers have received everything.
    /// None is sent while a watcher is unsynced, or without watchers.
    public void requestProgress() {
        hub.run(() -> {
            hub.progress(this);
            sendQueue.requestHandled();
        });
    }

    /// Counts a request that needs no response.
    public void ignore() {
        hub.run(sendQueue::requestHandled);
    }

    /// Sends progress notifications to the watchers that requested them.
    public void tick() {
        hub.run(() -> hub.notifyProgress(this));
    }

    /// Has to be called when the sink is ready again.
    public void ready() {
        hub.run(() -> {
            if (backlogged > 0) {
                hub.counters().countBacklogRead();
            }
            sendQueue.drain();
            readHistory();
        });
    }

    /// Ends all watchers. Nothing is sent afterwards; `last` runs once, on the hub's thread.
    public void close(Runnable last) {
        hub.run(() -> {
            if (!closed) {
                closed = true;
                updateBacklog(0);
                unsynced.clear();
                hub.closed(this);
                sendQueue.clear();
                last.run();
            }
        });
    }

    /// Watchers of a client that has let its queue fill up do not count, because writers should not
    /// wait for it.
    private void updateBacklog(long bytes) {
        boolean backlog = !closed && bytes > FEW_BYTES && bytes < WatchSendQueue.MOST_BYTES;
        if (backlog != backlogged > 0) {
            int before = backlogged;
            backlogged = backlog ? watchers.size() : 0;
            hub.counters().addBacklogged(backlogged - before);
        }
    }

    /// One more watcher is unsynced.
    void addUnsynced(EventSelection selection) {
        unsynced.merge(selection, 1, Integer::sum);
    }

    /// One watcher less waits for history.
    void removeUnsynced(EventSelection selection) {
        unsynced.computeIfPresent(selection, (_, count) -> count == 1 ? null : count - 1);
    }

    /// History is read only when the client has received most of what was queued.
    boolean takesHistory() {
        return !closed && reads < MOST_READS && sendQueue.isBelowHalf();
    }

    void readStarted() {
        reads++;
    }

    void readEnded() {
        reads--;
        readHistory();
    }

    private void readHistory() {
        boolean started = true;
        while (started && takesHistory()) {
            started =
                    unsynced.keySet().stream()
                            .filter(selection -> !history.isReading(selection))
                            .findFirst()
                            .map(history::read)
                            .orElse(false);
        }
    }
}
