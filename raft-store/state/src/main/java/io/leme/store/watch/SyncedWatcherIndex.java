package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Synced watchers by key and range, so that an event visits only the watchers that it matches. The
/// groups of a range form a linked list: at most eight, and eight more for its key space.
final class SyncedWatcherIndex {
    private final Map<Bytes, WatcherGroup> byKey = new HashMap<>();
    private final IntervalTree<WatcherGroup> byRange = new IntervalTree<>();

    void add(HubWatcher watcher) {
        groupOf(watcher.selection).join(watcher);
        watcher.stream.highestNext = Math.max(watcher.stream.highestNext, watcher.next);
    }

    /// Does nothing for an unsynced watcher.
    void remove(HubWatcher watcher) {
        WatcherGroup group = watcher.group;
        if (group == null) {
            return;
        }

        group.leave(watcher);
        if (group.first == null) {
            drop(group);
        }
    }

    /// Visits every group whose range contains `key`.
    void visit(Bytes key, Consumer<WatcherGroup> visitor) {
        visitChain(byKey.get(key), visitor);
        if (byRange.size() > 0) {
            byRange.visit(key, chain -> visitChain(chain, visitor));
        }
    }

    private static void visitChain(@Nullable WatcherGroup chain, Consumer<WatcherGroup> visitor) {
        for (WatcherGroup group = chain; group != null; group = group.sibling) {
            visitor.accept(group);
        }
    }

    private WatcherGroup groupOf(EventSelection selection) {
        WatcherGroup last = null;
        for (WatcherGroup known = find(selection.range()); known != null; known = known.sibling) {
            if (known.selection.equals(selection)) {
                return known;
            }
            last = known;
        }

        WatcherGroup fresh = new WatcherGroup(selection);
        if (last == null) {
            begin(selection.range(), fresh);
        } else {
            last.sibling = fresh;
        }
        return fresh;
    }

    private @Nullable WatcherGroup find(KeyInterval range) {
        return range.isSingle() ? byKey.get(range.from()) : byRange.get(range);
    }

    /// Makes `group` the head of the list of its range.
    private void begin(KeyInterval range, WatcherGroup group) {
        if (range.isSingle()) {
            byKey.put(range.from(), group);
        } else {
            byRange.put(range, group);
        }
    }

    private void drop(WatcherGroup gone) {
        KeyInterval range = gone.selection.range();
        WatcherGroup chain = find(range);
        if (chain != gone) {
            while (chain != null && chain.sibling != gone) {
                chain = chain.sibling;
            }
            if (chain != null) {
                chain.sibling = gone.sibling;
            }
        } else if (gone.sibling != null) {
            begin(range, gone.sibling);
        } else if (range.isSingle()) {
            byKey.remove(range.from());
        } else {
            byRange.remove(range);
        }
    }

    List<HubWatcher> watchersOf(Predicate<KeyInterval> ranges) {
        List<HubWatcher> found = new ArrayList<>();
        Consumer<WatcherGroup> collect =
                group -> {
                    if (ranges.test(group.selection.range())) {
                        for (HubWatcher each = group.first; each != null; each = each.after) {
                            found.add(each);
                        }
                    }
                };
        byKey.values().forEach(chain -> visitChain(chain, collect));
        byRange.visitAll(chain -> visitChain(chain, collect));
        return found;
    }

    /// Removes all watchers.
    void drainTo(Collection<HubWatcher> target) {
        byKey.values().forEach(chain -> takeAll(chain, target));
        byRange.visitAll(chain -> takeAll(chain, target));
        byKey.clear();
        byRange.clear();
    }

    private static void takeAll(WatcherGroup chain, Collection<HubWatcher> target) {
        visitChain(chain, group -> group.leaveAll(target));
    }
}
