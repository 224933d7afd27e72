package io.leme.store.mvcc.changes;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The keys of several ranges, which may overlap.
final class KeyUnion {
    /// The first key of each range to its upper bound, if it has one. The ranges are disjoint.
    private final NavigableMap<Bytes, Optional<Bytes>> ranges = new TreeMap<>();

    KeyUnion(List<KeyInterval> keys) {
        keys.stream()
                .filter(range -> !range.isEmpty())
                .sorted(Comparator.comparing(KeyInterval::from))
                .forEach(this::add);
    }

    private void add(KeyInterval range) {
        Optional<Bytes> until = range.upperBound();
        if (!contains(range.from())) {
            ranges.put(range.from(), until);
        } else if (until.isEmpty() || !contains(until.get())) {
            ranges.put(ranges.lastKey(), until);
        }
    }

    boolean contains(Bytes key) {
        Map.Entry<Bytes, Optional<Bytes>> range = ranges.floorEntry(key);
        return range != null
                && (range.getValue().isEmpty() || key.compareTo(range.getValue().get()) < 0);
    }
}
