package io.leme.controllers.scheduler.model;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/// A number for each key, which is zero unless something was added.
public final class Counts<K> {
    private final Map<K, long[]> counts = new HashMap<>();

    public void add(K key, long amount) {
        long[] count = counts.get(key);
        if (count == null) {
            count = new long[1];
            counts.put(key, count);
        }
        count[0] += amount;
        if (count[0] == 0) {
            counts.remove(key);
        }
    }

    public long get(K key) {
        long[] count = counts.get(key);
        return count == null ? 0 : count[0];
    }

    /// Whether all numbers are zero.
    public boolean isEmpty() {
        return counts.isEmpty();
    }

    /// Visits the numbers that are not zero.
    public void forEach(ObjLongConsumer<K> visitor) {
        counts.forEach((key, count) -> visitor.accept(key, count[0]));
    }
}
