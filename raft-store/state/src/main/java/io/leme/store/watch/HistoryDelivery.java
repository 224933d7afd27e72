package io.leme.store.watch;

import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Sends past events to unsynced watchers until they have received everything that synced watchers
/// have (etcd: `syncWatchersLoop`).
///
/// Belongs to the hub's thread.
final class HistoryDelivery {
    private final UnsyncedWatchers unsynced = new UnsyncedWatchers();
    private final HistoryReadBatcher reads;
    private final EventFragmenter fragmenter;
    private final Listener listener;

    /// Takes over watchers that need no more history.
    interface Listener {
        /// Makes the watcher a synced one, unless it still lacks events that those have received.
        ///
        /// @return whether it is synced now
        boolean sync(HubWatcher watcher);

        /// Events that the watcher still needs were removed by a compaction.
        void compacted(HubWatcher watcher, long compactRevision);
    }

    /// @param history runs the reads
    /// @param hub runs tasks on the hub's thread
    HistoryDelivery(
            HistoryReader reader,
            Executor history,
            Consumer<Runnable> hub,
            EventFragmenter fragmenter,
            Listener listener) {
        this.reads = new HistoryReadBatcher(reader, history, hub, this::completed);
        this.fragmenter = fragmenter;
        this.listener = listener;
    }

    /// Adds an unsynced watcher, which needs the events from `watcher.next` on.
    ///
    /// If its stream takes no history now, the stream itself starts the read later. To search for
    /// such streams here would visit all unsynced watchers once for each watcher of a client that
    /// stopped reading.
    void add(HubWatcher watcher) {
        unsynced.add(watcher);
        watcher.stream.addUnsynced(watcher.selection);
        if (watcher.stream.takesHistory()) {
            read(watcher.selection);
        }
    }

    /// Does nothing for a watcher whose history is being read.
    void remove(HubWatcher watcher) {
        if (unsynced.remove(watcher)) {
            watcher.stream.removeUnsynced(watcher.selection);
        }
    }

    boolean isReading(EventSelection selection) {
        return unsynced.isReading(selection);
    }

    /// Starts a read for the unsynced watchers of `selection`.
    ///
    /// @return false when one is running already, or no stream takes history for them
    boolean read(EventSelection selection) {
        HubWatcher watcher = unsynced.startRead(selection);
        if (watcher == null) {
            return false;
        }
        watcher.stream.removeUnsynced(selection);
        watcher.stream.readStarted();
        reads.add(watcher, unsynced.startsAbove(watcher.next, selection));
        return true;
    }

    /// The result of a read for one watcher goes to all watchers of the selection that can continue
    /// with it and whose clients read.
    private void completed(HubWatcher watcher, long from, HistoryReader.Result found) {
        EventSelection selection = watcher.selection;
        switch (found) {
            case HistoryReader.Result.Compacted(long compactRevision) -> {
                listener.compacted(watcher, compactRevision);
                unsynced.needingBefore(compactRevision, selection)
                        .forEach(other -> listener.compacted(other, compactRevision));
            }
            case HistoryReader.Result.Chunk chunk -> {
                deliver(watcher, chunk);
                for (HubWatcher other : unsynced.continuableWith(selection, from, chunk)) {
                    if (other.stream.sendQueue.isBelowHalf()) {
                        remove(other);
                        deliver(other, chunk);
                    }
                }
            }
        }
        unsynced.endRead(selection);
        read(selection);
        watcher.stream.readEnded();
    }

    private void deliver(HubWatcher watcher, HistoryReader.Result.Chunk chunk) {
        if (watcher.canceled) {
            return;
        }
        for (RevisionBatcher.Piece piece : chunk.pieces()) {
            if (piece.first() >= watcher.next) {
                fragmenter
                        .messages(watcher, piece.events(), chunk.revision())
                        .forEach(watcher.stream.sendQueue::add);
                watcher.idle = false;
            }
        }
        watcher.chunk = chunk.next();
        watcher.next = Math.max(watcher.next, chunk.scannedTo() + 1);
        if (!listener.sync(watcher)) {
            add(watcher);
        }
    }
}
