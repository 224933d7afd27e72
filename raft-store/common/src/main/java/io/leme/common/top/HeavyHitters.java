package io.leme.common.top;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/// Keeps the heaviest items of a stream, by the Space-Saving algorithm: when all counters are
/// taken, a new item gets the one with the least weight, and inherits that weight.
///
/// An occurrence weighs its bytes plus 1 KiB, so that one sketch finds both the frequent and the
/// large. The amounts leave out what was inherited: they are never too high, and hold nothing of
/// another item. They lack at most [#error], which is at most the total weight divided by the
/// capacity.
///
/// Threads: one at a time.
///
/// @param <K> the items
public final class HeavyHitters<K> {
    private static final long OCCURRENCE_WEIGHT = 1024;

    private final int capacity;
    private final Map<K, Counter<K>> byItem = new HashMap<>();

    /// Ordered by the weights that they had when they were queued, which are never too high.
    private final Queue<Counter<K>> counters =
            new PriorityQueue<>(Comparator.comparingLong(counter -> counter.queuedWeight));

    private long totalCount;
    private long totalBytes;
    private long evictedWeight;

    private static final class Counter<K> {
        K item;
        long weight;
        long queuedWeight;
        long count;
        long bytes;

        Counter(K item) {
            this.item = item;
        }
    }

    public HeavyHitters(int capacity) {
        if (capacity < 1) {
            throw new IllegalArgumentException("capacity " + capacity);
        }
        this.capacity = capacity;
    }

    /// @param bytes of all `count` occurrences together
    public void add(K item, long count, long bytes) {
        Counter<K> counter = byItem.get(item);
        if (counter == null) {
            counter = counters.size() < capacity ? newCounter(item) : evictFor(item);
            byItem.put(item, counter);
        }
        counter.weight += count * OCCURRENCE_WEIGHT + bytes;
        counter.count += count;
        counter.bytes += bytes;
        totalCount += count;
        totalBytes += bytes;
    }

    private Counter<K> newCounter(K item) {
        Counter<K> counter = new Counter<>(item);
        counters.add(counter);
        return counter;
    }

    private Counter<K> evictFor(K item) {
        Counter<K> lightest = counters.element();
        while (lightest.queuedWeight < lightest.weight) {
            counters.remove();
            lightest.queuedWeight = lightest.weight;
            counters.add(lightest);
            lightest = counters.element();
        }
        byItem.remove(lightest.item);
        evictedWeight = lightest.weight;
        lightest.item = item;
        lightest.count = 0;
        lightest.bytes = 0;
        return lightest;
    }

    /// The items that have a counter, in no order.
    public Map<K, Amount> amounts() {
        Map<K, Amount> amounts = new HashMap<>();
        for (Counter<K> counter : counters) {
            amounts.put(counter.item, new Amount((double) counter.count, (double) counter.bytes));
        }
        return amounts;
    }

    /// The exact sum over all items.
    public Amount total() {
        return new Amount((double) totalCount, (double) totalBytes);
    }

    /// The most that an item has beyond its amount, or without having one.
    public Amount error() {
        return new Amount((double) evictedWeight / OCCURRENCE_WEIGHT, (double) evictedWeight);
    }
}
