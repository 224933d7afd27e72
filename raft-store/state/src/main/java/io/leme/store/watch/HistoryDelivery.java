package io.leme.store.watch;

import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/// Sends past events to unsynced watchers until they have received everything that synced watchers
/// have (etcd: `syncWatchersLoop`). One read runs at a time.
///
/// Belongs to the hub's thread, except for the reads themselves.
final class HistoryDelivery {
    private static final long MAX_INDEX_BYTES = StoreBudget.ofHeap().watchHubBytes() / 4;
    private static final long MAX_RECENT_BYTES = StoreBudget.ofHeap().watchHubBytes() / 8;
    private static final long MAX_REVISION_BYTES =
            Math.max(64 << 20, StoreBudget.ofHeap().totalBytes() / 2);

    /// A watcher that gets more from one read is [HubWatcher#busy].
    private static final int BUSY_BYTES = 64 << 10;

    private final UnsyncedWatchers unsynced = new UnsyncedWatchers();
    private final ReadViewSource views;
    private final EventEncoder encoder;
    private final Executor reads;
    private final Executor hub;
    private final EventFragmenter fragmenter;
    private final Listener listener;

    /// The latest of the revisions that were delivered during the present read.
    private final Queue<RevisionEvents> recent = new ArrayDeque<>();

    private long recentBytes;
    private HistoryIndex index = new HistoryIndex(MAX_INDEX_BYTES);
    private boolean reading;

    /// Takes over watchers that need no more history.
    interface Listener {
        /// Makes the watcher a synced one, unless it still lacks events that those have received.
        ///
        /// @return whether it is synced now
        boolean sync(HubWatcher watcher);

        /// Events that the watcher still needs were removed by a compaction.
        void compacted(HubWatcher watcher, long compactRevision);
    }

    /// @param hub queues tasks for the hub's thread
    HistoryDelivery(
            ReadViewSource views,
            EventEncoder encoder,
            Executor reads,
            Executor hub,
            EventFragmenter fragmenter,
            Listener listener) {
        this.views = views;
        this.encoder = encoder;
        this.reads = reads;
        this.hub = hub;
        this.fragmenter = fragmenter;
        this.listener = listener;
    }

    /// Serves the unsynced watchers of a stream, if it takes history. The read starts after the
    /// tasks that wait, so that their watchers share it.
    void serve(HubWatchStream stream) {
        if (stream.takesHistory()) {
            unsynced.add(stream);
            if (!reading) {
                reading = true;
                hub.execute(this::startRead);
            }
        }
    }

    /// Has to be called with each revision that synced watchers get.
    void delivered(RevisionEvents revision) {
        if (reading) {
            recent.add(revision);
            recentBytes += EncodedEvent.heapBytes(revision);
            while (recentBytes > MAX_RECENT_BYTES) {
                recentBytes -= EncodedEvent.heapBytes(recent.remove());
            }
        }
    }

    /// Has to be called when past revisions may have other events than before.
    void forgetIndex() {
        index = new HistoryIndex(MAX_INDEX_BYTES);
    }

    private void clearRecent() {
        recent.clear();
        recentBytes = 0;
    }

    private void startRead() {
        clearRecent();
        List<HubWatcher> watchers = unsynced.nextTurn();
        reading = !watchers.isEmpty();
        if (!reading) {
            return;
        }
        var read = new HistoryRead(watchers, encoder, MAX_REVISION_BYTES);
        HistoryIndex known = index;
        try {
            reads.execute(() -> run(read, known));
        } catch (RejectedExecutionException stopping) {
            // The member is closing, which ends all streams.
        }
    }

    // Errors of storage must reach the hub, or its watchers would wait for ever.
    @SuppressWarnings("IllegalCatch")
    private void run(HistoryRead read, HistoryIndex known) {
        try (ReadView view = views.open()) {
            read.run(view, known);
            hub.execute(() -> deliver(read, 0));
        } catch (RuntimeException | Error broken) {
            hub.execute(() -> {
                throw broken;
            });
        }
    }

    private void deliver(HistoryRead read, int first) {
        recent.forEach(read::append);
        clearRecent();
        List<HubWatcher> watchers = read.watchers();
        int end = Math.min(first + HubEventLoop.WATCHERS_PER_TASK, watchers.size());
        for (int i = first; i < end; i++) {
            switch (read.result(i)) {
                case HistoryRead.Result.Compacted(long compactRevision) ->
                        listener.compacted(
                                watchers.get(i),
                                Math.max(compactRevision, watchers.get(i).firstShown));
                case HistoryRead.Result.Chunk chunk -> send(watchers.get(i), chunk);
            }
        }
        hub.execute(end < watchers.size() ? () -> deliver(read, end) : this::startRead);
    }

    private void send(HubWatcher watcher, HistoryRead.Result.Chunk chunk) {
        if (watcher.canceled) {
            return;
        }
        long before = watcher.next;
        long bytes = 0;
        watcher.next = Math.max(before, chunk.next());
        for (RevisionBatcher.Piece piece : chunk.pieces()) {
            long end = watcher.endAt(piece);
            if (end > 0) {
                listener.compacted(watcher, end);
                return;
            }
            bytes += piece.events().bytes();
            if (!fragmenter.offer(watcher, piece, chunk.revision())) {
                break;
            }
        }
        if (listener.sync(watcher)) {
            watcher.stream.unsynced.remove(watcher);
        } else if (watcher.next > before) {
            watcher.busy = bytes > BUSY_BYTES;
            watcher.stream.unsynced.addLast(watcher);
        }
    }
}
