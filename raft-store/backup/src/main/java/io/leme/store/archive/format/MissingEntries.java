package io.leme.store.archive.format;

import java.util.NavigableMap;
import java.util.TreeMap;

/// The ranges of log entries that no segment holds.
public final class MissingEntries {
    /// From the first entry of each range to its last.
    private final NavigableMap<Long, Long> ranges = new TreeMap<>();

    /// At first, all entries after `index` are missing.
    public MissingEntries(long index) {
        ranges.put(index + 1, Long.MAX_VALUE);
    }

    public static String text(Timeline timeline, long first, long last) {
        return "%s/segments/ lacks the log entries %d to %d".formatted(timeline, first, last);
    }

    /// Takes the entries from `first` to `last` out of the missing ones.
    public void remove(long first, long last) {
        for (var range = ranges.floorEntry(last);
                range != null && range.getValue() >= first;
                range = ranges.floorEntry(last)) {
            ranges.remove(range.getKey());
            if (range.getKey() < first) {
                ranges.put(range.getKey(), first - 1);
            }
            if (range.getValue() > last) {
                ranges.put(last + 1, range.getValue());
            }
        }
    }

    /// Those before the last entry that was removed, and those up to `endIndex`.
    public NavigableMap<Long, Long> upTo(long endIndex) {
        NavigableMap<Long, Long> known = new TreeMap<>(ranges);
        long firstOfRest = known.pollLastEntry().getKey();
        if (firstOfRest <= endIndex) {
            known.put(firstOfRest, endIndex);
        }
        return known;
    }
}
