package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;

/// Knows the key ranges whose watchers have asked for previous values, so that writes of other keys
/// need not read theirs.
///
/// Threads: the hub's thread changes it, and the apply thread reads it without waiting.
final class PreviousValueRanges {
    private final ReentrantLock lock = new ReentrantLock();
    private final IntervalTree<Integer> watchers = new IntervalTree<>();

    /// @param added 1 for a new watcher, -1 for one that has ended
    void count(KeyInterval range, int added) {
        lock.lock();
        try {
            int count = Objects.requireNonNullElse(watchers.get(range), 0) + added;
            if (count == 0) {
                watchers.remove(range);
            } else {
                watchers.put(range, count);
            }
        } finally {
            lock.unlock();
        }
    }

    /// Returns true for every key while the ranges are being changed.
    boolean mayContain(Bytes key) {
        if (!lock.tryLock()) {
            return true;
        }
        try {
            return watchers.covers(key);
        } finally {
            lock.unlock();
        }
    }
}
