package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Ranges of one table that do not overlap, in key order. It is immutable.
final class GapSet {
    static final GapSet EMPTY = new GapSet(new ArrayList<>());

    /// Above this size, gaps are evicted at random. It holds about 1,500 with usual keys.
    static final int MAX_BYTES = 256 << 10;

    private static final int GAP_OVERHEAD_BYTES = 100;
    private static final Comparator<RowRange> BY_FROM = Comparator.comparing(RowRange::from);

    private final List<RowRange> gaps;

    /// Takes ownership of `gaps`, which must be mutable.
    GapSet(List<RowRange> gaps) {
        long bytes = gaps.stream().mapToLong(GapSet::bytes).sum();
        while (bytes > MAX_BYTES) {
            bytes -= bytes(gaps.remove(ThreadLocalRandom.current().nextInt(gaps.size())));
        }
        this.gaps = Collections.unmodifiableList(gaps);
    }

    private static long bytes(RowRange gap) {
        Bytes until = gap.until();
        return (long) GAP_OVERHEAD_BYTES
                + gap.from().length()
                + (until == null ? 0 : until.length());
    }

    List<RowRange> gaps() {
        return gaps;
    }

    /// The first gap that a cursor over `range` meets, or null.
    @Nullable RowRange firstIn(RowRange range, ScanMode mode) {
        if (gaps.isEmpty() || range.isEmpty()) {
            return null;
        }
        int first = firstEndingAbove(range.from());
        int end = countBeginningBelow(range.until());
        return first < end ? gaps.get(mode == ScanMode.REVERSE ? end - 1 : first) : null;
    }

    /// Returns a set in which `gap` is joined with those that it overlaps.
    GapSet with(RowRange gap) {
        if (gap.isEmpty()) {
            return this;
        }
        List<RowRange> all = new ArrayList<>(gaps);
        List<RowRange> overlapping =
                all.subList(firstEndingAbove(gap.from()), countBeginningBelow(gap.until()));
        RowRange joined = overlapping.stream().reduce(gap, RowRange::span);
        overlapping.clear();
        overlapping.add(joined);
        return new GapSet(all);
    }

    private int firstEndingAbove(Bytes key) {
        int below = countBeginningBelow(key);
        return below > 0 && gaps.get(below - 1).endsAbove(key) ? below - 1 : below;
    }

    private int countBeginningBelow(@Nullable Bytes key) {
        if (key == null) {
            return gaps.size();
        }
        int found = Collections.binarySearch(gaps, new RowRange(key, null), BY_FROM);
        return found >= 0 ? found : -found - 1;
    }
}
