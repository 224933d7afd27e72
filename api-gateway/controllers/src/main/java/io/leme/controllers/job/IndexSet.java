package io.leme.controllers.job;

import java.util.Map;
import java.util.NavigableMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/// A set of completion indexes, written like `0-3,5,6`. It holds ranges, because a job may have two
/// billion indexes.
final class IndexSet {
    /// First to last index of ranges that neither overlap nor touch.
    private final NavigableMap<Integer, Integer> ranges = new TreeMap<>();

    /// @param text validated by the API
    /// @param limit indexes from this on are left out, since a job can be scaled down
    static IndexSet parse(String text, int limit) {
        var set = new IndexSet();
        for (String range : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            String[] ends = range.split("-", -1);
            int first = Integer.parseInt(ends[0]);
            if (first < limit) {
                set.add(first, Math.min(Integer.parseInt(ends[ends.length - 1]), limit - 1));
            }
        }
        return set;
    }

    void add(int index) {
        add(index, index);
    }

    void addAll(IndexSet other) {
        other.ranges.forEach(this::add);
    }

    private void add(int first, int last) {
        Map.Entry<Integer, Integer> before = ranges.floorEntry(first);
        int from = before != null && before.getValue() >= first - 1 ? before.getKey() : first;
        NavigableMap<Integer, Integer> merged = ranges.subMap(from, true, last + 1, true);
        int to = merged.isEmpty() ? last : Math.max(last, merged.lastEntry().getValue());
        merged.clear();
        ranges.put(from, to);
    }

    boolean contains(int index) {
        return nextAbsent(index) != index;
    }

    /// The lowest index from `index` on that is not in the set.
    int nextAbsent(int index) {
        Map.Entry<Integer, Integer> range = ranges.floorEntry(index);
        return range == null ? index : Math.max(index, range.getValue() + 1);
    }

    int size() {
        return ranges.entrySet().stream()
                .mapToInt(range -> range.getValue() - range.getKey() + 1)
                .sum();
    }

    /// How many indexes are in both sets.
    int overlap(IndexSet other) {
        var union = new IndexSet();
        union.addAll(this);
        union.addAll(other);
        return size() - (union.size() - other.size());
    }

    @Override
    public String toString() {
        var text = new StringJoiner(",");
        ranges.forEach((first, last) ->
                text.add(
                        first.equals(last)
                                ? first.toString()
                                : first + (last - first == 1 ? "," : "-") + last));
        return text.toString();
    }
}
