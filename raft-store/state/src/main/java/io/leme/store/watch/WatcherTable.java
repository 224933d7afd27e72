package io.leme.store.watch;

import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The watchers of one stream by id. This hash table is intrusive: its entries are the watchers
/// themselves, because the entries and boxed keys of a `HashMap` would take as much memory as a
/// watcher does. It grows as needed and does not shrink.
final class WatcherTable {
    private static final int FIRST_BUCKETS = 4;
    private static final int MOST_BUCKETS = 1 << 28;

    private @Nullable HubWatcher[] buckets = new HubWatcher[FIRST_BUCKETS];
    private int size;
    private long nextId;

    /// Returns an unused id, counting from 0.
    long freeId() {
        while (contains(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    boolean contains(long id) {
        HubWatcher watcher = buckets[bucket(id)];
        while (watcher != null && watcher.id != id) {
            watcher = watcher.nextInBucket;
        }
        return watcher != null;
    }

    /// Adds a watcher, whose id must be unused.
    void add(HubWatcher watcher) {
        if (size >= buckets.length && buckets.length < MOST_BUCKETS) {
            grow();
        }
        enter(watcher);
        size++;
    }

    /// Returns the removed watcher, or null.
    @Nullable HubWatcher remove(long id) {
        int bucket = bucket(id);
        HubWatcher before = null;
        HubWatcher watcher = buckets[bucket];
        while (watcher != null && watcher.id != id) {
            before = watcher;
            watcher = watcher.nextInBucket;
        }
        if (watcher == null) {
            return null;
        }

        if (before == null) {
            buckets[bucket] = watcher.nextInBucket;
        } else {
            before.nextInBucket = watcher.nextInBucket;
        }
        watcher.nextInBucket = null;
        size--;
        return watcher;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    boolean allMatch(Predicate<HubWatcher> condition) {
        for (HubWatcher head : buckets) {
            for (HubWatcher watcher = head; watcher != null; watcher = watcher.nextInBucket) {
                if (!condition.test(watcher)) {
                    return false;
                }
            }
        }
        return true;
    }

    /// `visitor` must not modify this table.
    void forEach(Consumer<HubWatcher> visitor) {
        for (HubWatcher head : buckets) {
            for (HubWatcher watcher = head; watcher != null; watcher = watcher.nextInBucket) {
                visitor.accept(watcher);
            }
        }
    }

    void clear() {
        buckets = new HubWatcher[FIRST_BUCKETS];
        size = 0;
    }

    private void grow() {
        @Nullable HubWatcher[] old = buckets;
        buckets = new HubWatcher[2 * old.length];
        for (HubWatcher head : old) {
            for (HubWatcher watcher = head; watcher != null; ) {
                HubWatcher next = watcher.nextInBucket;
                enter(watcher);
                watcher = next;
            }
        }
    }

    private void enter(HubWatcher watcher) {
        int bucket = bucket(watcher.id);
        watcher.nextInBucket = buckets[bucket];
        buckets[bucket] = watcher;
    }

    private int bucket(long id) {
        return Long.hashCode(id) & buckets.length - 1;
    }
}
