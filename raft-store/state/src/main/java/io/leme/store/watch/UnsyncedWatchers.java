package io.leme.store.watch;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/// Chooses the unsynced watchers of the next read of history. Connections take turns, and so do the
/// streams of a connection and the watchers of a stream.
///
/// Watchers of other connections join a read where they add little cost: they must need no older
/// revision, and may be [HubWatcher#busy] only if the turn's first watcher is. Each connection adds
/// at most as many watchers as the connection whose turn it is, or [#FEW_WATCHERS] if that is more.
/// So thousands of clients that reconnect after a restart share a few reads.
///
/// Belongs to the hub's thread.
final class UnsyncedWatchers {
    private static final int MAX_WATCHERS_PER_READ = 1 << 16;

    /// This many watchers of each other connection may join even the smallest read.
    private static final int FEW_WATCHERS = 16;

    private final SequencedSet<WatchConnection> connections = new LinkedHashSet<>();

    /// Gives turns to a stream until it no longer [HubWatchStream#takesHistory].
    void add(HubWatchStream stream) {
        stream.connection.catchingUp.add(stream);
        connections.add(stream.connection);
    }

    /// Returns the watchers of the next read, or none if no stream has room for past events.
    List<HubWatcher> nextTurn() {
        for (Iterator<WatchConnection> all = connections.iterator(); all.hasNext(); ) {
            SequencedSet<HubWatchStream> streams = all.next().catchingUp;
            streams.removeIf(stream -> !stream.takesHistory());
            if (streams.isEmpty()) {
                all.remove();
            }
        }
        List<HubWatcher> watchers = new ArrayList<>();
        if (connections.isEmpty()) {
            return watchers;
        }

        WatchConnection connection = connections.removeFirst();
        HubWatchStream stream = connection.catchingUp.getFirst();
        HubWatcher first = stream.unsynced.getFirst();
        // Starting at the oldest revision gathers all watchers in one pass. Every second turn
        // starts at the revision of `first`, so that watchers of older revisions cannot starve it.
        stream.gathers = !stream.gathers;
        collect(
                connection,
                MAX_WATCHERS_PER_READ,
                stream.gathers ? 0 : first.next,
                first.busy,
                watchers);
        long from = watchers.stream().mapToLong(watcher -> watcher.next).min().orElseThrow();
        int share = Math.max(FEW_WATCHERS, watchers.size());
        for (WatchConnection other : connections) {
            collect(other, share, from, first.busy, watchers);
        }
        connection.catchingUp.addLast(stream);
        connections.addLast(connection);
        return watchers;
    }

    /// Adds those of the first `count` watchers of a connection that need nothing before `from`.
    private static void collect(
            WatchConnection connection,
            int count,
            long from,
            boolean withBusy,
            List<HubWatcher> target) {
        int left = Math.min(count, MAX_WATCHERS_PER_READ - target.size());
        for (HubWatchStream stream : connection.catchingUp) {
            for (HubWatcher watcher : stream.unsynced) {
                if (left-- == 0) {
                    return;
                }
                if (watcher.next >= from && (withBusy || !watcher.busy)) {
                    target.add(watcher);
                }
            }
        }
    }
}
