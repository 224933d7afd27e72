package io.leme.store.watch;

import org.jspecify.annotations.Nullable;

/// One watcher. All fields belong to the hub's thread. A member may have a hundred thousand
/// watchers, so each one is its own node in the linked lists that it belongs to, and shares the
/// selection of its group.
final class HubWatcher {
    final long id;
    final HubWatchStream stream;
    EventSelection selection;
    final boolean progressNotify;
    final boolean fragment;

    /// See [WatcherSpec#firstShown].
    final long firstShown;

    /// The next revision to send. Events of earlier ones were sent, or not requested.
    long next;

    /// The group of a synced watcher; null for an unsynced one.
    @Nullable WatcherGroup group;

    /// Neighbours in the group.
    @Nullable HubWatcher before;

    @Nullable HubWatcher after;

    /// The next watcher in the same bucket of [WatcherTable].
    @Nullable HubWatcher nextInBucket;

    boolean canceled;
    boolean idle = true;

    /// Whether its last read of history had many events for it.
    boolean busy;

    HubWatcher(long id, HubWatchStream stream, WatcherSpec request, long next) {
        this.id = id;
        this.stream = stream;
        this.selection = request.selection();
        this.progressNotify = request.progressNotify();
        this.fragment = request.fragment();
        this.firstShown = request.firstShown();
        this.next = next;
    }

    /// The compact revision with which the watcher has to end instead of getting a piece, or 0.
    long endAt(RevisionBatcher.Piece piece) {
        if (!fragment && piece.events().bytes() > stream.maxBatchBytes) {
            return Math.max(piece.last() + 1, firstShown);
        }
        return piece.first() < firstShown ? firstShown : 0;
    }

    boolean isSynced() {
        return group != null;
    }
}
