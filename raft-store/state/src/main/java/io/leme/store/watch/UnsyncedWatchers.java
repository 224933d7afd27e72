package io.leme.store.watch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Unsynced watchers by selection, sorted by the revision that they need next.
///
/// Each selection has at most one read of history at a time, whose result is for all watchers
/// within the revisions that it covers: a thousand watchers that fall behind together cost one
/// read, not a thousand, and stay together after it.
///
/// Belongs to the hub's thread. The `next` of a watcher does not change while it is in here.
final class UnsyncedWatchers {
    /// The most revisions in one read at which a message has to begin for another watcher.
    private static final int MOST_STARTS = 16;

    private final Map<EventSelection, Queue> queues = new HashMap<>();

    private static final class Queue {
        private final NavigableMap<Long, Set<HubWatcher>> byNext = new TreeMap<>();
        private boolean reading;

        private boolean isUnused() {
            return byNext.isEmpty() && !reading;
        }
    }

    void add(HubWatcher watcher) {
        Queue queue = queues.computeIfAbsent(watcher.selection, _ -> new Queue());
        queue.byNext.computeIfAbsent(watcher.next, _ -> new HashSet<>(2)).add(watcher);
    }

    /// Returns false when the watcher was not in here.
    boolean remove(HubWatcher watcher) {
        Queue queue = queues.get(watcher.selection);
        Set<HubWatcher> sameNext = queue == null ? null : queue.byNext.get(watcher.next);
        if (queue == null || sameNext == null || !sameNext.remove(watcher)) {
            return false;
        }
        if (sameNext.isEmpty()) {
            queue.byNext.remove(watcher.next);
        }
        if (queue.isUnused()) {
            queues.remove(watcher.selection);
        }
        return true;
    }

    boolean isReading(EventSelection selection) {
        Queue queue = queues.get(selection);
        return queue != null && queue.reading;
    }

    /// Removes the watcher that is furthest behind among those whose streams take history, and
    /// marks its selection as being read. Returns null when there is none, or a read is running.
    @Nullable HubWatcher startRead(EventSelection selection) {
        Queue queue = queues.get(selection);
        if (queue == null || queue.reading) {
            return null;
        }
        for (Set<HubWatcher> sameNext : queue.byNext.values()) {
            for (HubWatcher watcher : sameNext) {
                if (watcher.stream.takesHistory()) {
                    queue.reading = true;
                    remove(watcher);
                    return watcher;
                }
            }
        }
        return null;
    }

    void endRead(EventSelection selection) {
        Queue queue = queues.get(selection);
        if (queue != null) {
            queue.reading = false;
            if (queue.isUnused()) {
                queues.remove(selection);
            }
        }
    }

    /// The next revisions above `from` that watchers need.
    List<Long> startsAbove(long from, EventSelection selection) {
        return byNext(selection).tailMap(from, false).keySet().stream().limit(MOST_STARTS).toList();
    }

    /// Watchers that can continue with the result of a read from revision `from` on.
    List<HubWatcher> continuableWith(
            EventSelection selection, long from, HistoryReader.Result.Chunk chunk) {
        List<HubWatcher> watchers = new ArrayList<>();
        if (from <= chunk.scannedTo()) {
            byNext(selection)
                    .subMap(from, true, chunk.scannedTo(), true)
                    .forEach((next, sameNext) -> {
                        if (chunk.beginsAt(next)) {
                            watchers.addAll(sameNext);
                        }
                    });
        }
        return watchers;
    }

    /// Watchers that need events from before `revision`.
    List<HubWatcher> needingBefore(long revision, EventSelection selection) {
        return byNext(selection).headMap(revision, false).values().stream()
                .flatMap(Collection::stream)
                .toList();
    }

    private NavigableMap<Long, Set<HubWatcher>> byNext(EventSelection selection) {
        Queue queue = queues.get(selection);
        return queue == null ? new TreeMap<>() : queue.byNext;
    }
}
