package io.leme.store.storage.memtable;

import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.SkipLimitException;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Remembers the *gaps* of one table of the engine: ranges that have no rows, but many tombstones.
/// A [GapCursor] finds them, and later ones jump over them.
///
/// Each snapshot of the engine has a [View], which begins with the gaps of the previous one. A
/// drain cuts the keys that it puts out of the gaps, so the writer of the memtable does nothing.
///
/// RocksDB's range tombstones are no substitute, because its iterators still step over the rows
/// that they cover in the same memtable.
///
/// Threads: any. The lock is taken to find a gap, but not to use one.
final class GapCache {
    private final Table table;

    /// For each running search, the parts of its range into which no row was put since it began.
    private final List<View> searches = new ArrayList<>();

    private View latest = new View(0, GapSet.EMPTY);

    GapCache(Table table) {
        this.table = table;
    }

    /// Returns the view for a snapshot that holds exactly the drains so far.
    synchronized View newView() {
        latest = new View(latest.generation, latest.gaps);
        return latest;
    }

    /// Forgets all gaps, because any row may have been put.
    synchronized void clear() {
        latest = new View(latest.generation + 1, GapSet.EMPTY);
        searches.forEach(search -> search.gaps = GapSet.EMPTY);
    }

    /// Must be called for each drain, before a view is made for a snapshot with its rows.
    ///
    /// @param engine holds `rows` already, and has a skip limit
    synchronized void drained(SortedRun rows, Reader engine) {
        latest = new View(latest.generation + 1, cut(latest.gaps, rows, engine));
        searches.forEach(search -> search.gaps = cut(search.gaps, rows, engine));
    }

    private GapSet cut(GapSet before, SortedRun rows, Reader engine) {
        if (before.gaps().isEmpty() || rows.size() == 0) {
            return before;
        }
        List<RowRange> kept = new ArrayList<>();
        for (RowRange gap : before.gaps()) {
            int end = rows.lowerBound(gap.until());
            int put = rows.nextPut(rows.lowerBound(gap.from()), end);
            if (put == end) {
                kept.add(gap);
                continue;
            }
            try (Cursor probe = engine.cursor(table, gap.from(), gap.until())) {
                RowRange rest = gap;
                for (; put < end; put = rows.nextPut(put + 1, end)) {
                    RowRange row = RowRange.of(rows.key(put));
                    keepIfLong(rest.below(row), probe, kept);
                    rest = rest.above(row);
                }
                keepIfLong(rest, probe, kept);
            }
        }
        return new GapSet(kept);
    }

    /// Drops a part with few tombstones, because a gap that is filled again has very many parts.
    private static void keepIfLong(RowRange part, Cursor probe, List<RowRange> kept) {
        try {
            var _ = !part.isEmpty() && probe.seek(part.from());
        } catch (SkipLimitException manyTombstones) {
            kept.add(part);
        }
    }

    /// The gaps of one snapshot of the engine.
    final class View {
        private final long generation;
        private volatile GapSet gaps;

        private View(long generation, GapSet gaps) {
            this.generation = generation;
            this.gaps = gaps;
        }

        Table table() {
            return table;
        }

        GapSet gaps() {
            return gaps;
        }

        /// Adds the gap that `search` finds within `range`. Later views get it too, even if the
        /// search outlasts several drains, unless this view was outdated when it began.
        void learn(RowRange range, Supplier<RowRange> search) {
            var unchanged = new View(generation, GapSet.EMPTY);
            synchronized (GapCache.this) {
                if (generation == latest.generation) {
                    unchanged.add(range);
                }
                searches.add(unchanged);
            }
            try {
                RowRange gap = search.get();
                synchronized (GapCache.this) {
                    add(gap);
                    unchanged.gaps.gaps().forEach(part -> latest.add(part.intersection(gap)));
                }
            } finally {
                synchronized (GapCache.this) {
                    searches.remove(unchanged);
                }
            }
        }

        private void add(RowRange gap) {
            GapSet before = gaps;
            gaps = before.with(gap);
        }
    }
}
