package io.leme.store.storage.memtable;

import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.List;

/// Sorts the rows of one table of [MemTable] by key, for cursors. The rows that were written since
/// the last cursor are sorted when the next one is opened, so that writes do not have to keep rows
/// sorted. They become a [SortedRun], which is merged only with runs of a similar size, so that a
/// cursor after each write does not copy all rows.
///
/// Threads: any. The writer never waits here.
final class SortedIndex {
    private static final Sorted EMPTY = new Sorted(MemTable.NONE, List.of());

    /// Each run is more than so many times as large as the next newer one.
    private static final int SIZE_RATIO = 8;

    private final MemTable rows;
    private final Table table;
    private volatile Sorted latest = EMPTY;

    private record Sorted(int rowCount, List<SortedRun> runs) {}

    SortedIndex(MemTable rows, Table table) {
        this.rows = rows;
        this.table = table;
    }

    void clear() {
        latest = EMPTY;
    }

    /// The runs of at least the first `rowCount` rows, from the oldest to the newest. A row may be
    /// newer than that: [MemTable#asOf] finds the right one.
    List<SortedRun> upTo(int rowCount) {
        Sorted current = latest;
        return current.rowCount >= rowCount ? current.runs : extendTo(rowCount);
    }

    /// All published rows in one run.
    SortedRun all() {
        return upTo(rows.rowCount()).stream()
                .reduce(SortedRun::merge)
                .orElseGet(() -> SortedRun.of(rows, table, 1, MemTable.NONE));
    }

    private synchronized List<SortedRun> extendTo(int rowCount) {
        Sorted current = latest;
        if (current.rowCount >= rowCount) {
            return current.runs;
        }
        List<SortedRun> runs = new ArrayList<>(current.runs);
        SortedRun added = SortedRun.of(rows, table, current.rowCount + 1, rowCount);
        while (!runs.isEmpty() && runs.getLast().size() <= (long) SIZE_RATIO * added.size()) {
            added = runs.removeLast().merge(added);
        }
        if (added.size() > 0) {
            runs.add(added);
        }
        latest = new Sorted(rowCount, runs);
        return runs;
    }
}
