package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Table;
import java.util.Arrays;
import java.util.stream.IntStream;

/// Sorts the rows of one table of [MemTable] by key, for cursors. The rows that were written since
/// the last cursor are sorted and merged when the next one is opened, so that writes do not have to
/// keep rows sorted.
///
/// Threads: any. The writer never waits here.
final class SortedIndex {
    private static final Sorted EMPTY = new Sorted(MemTable.NONE, new int[0]);

    private final MemTable rows;
    private final Table table;
    private volatile Sorted latest = EMPTY;

    /// The newest row of each key among the first `rowCount` rows, in key order.
    private static final class Sorted {
        final int rowCount;
        final int[] rowNumbers;

        Sorted(int rowCount, int[] rowNumbers) {
            this.rowCount = rowCount;
            this.rowNumbers = rowNumbers;
        }
    }

    SortedIndex(MemTable rows, Table table) {
        this.rows = rows;
        this.table = table;
    }

    void clear() {
        latest = EMPTY;
    }

    /// One row for each key among the first `rowCount` rows, in key order, and possibly rows of
    /// newer keys. A row may be newer than that: [MemTable#asOf] finds the right one.
    int[] upTo(int rowCount) {
        Sorted current = latest;
        return current.rowCount >= rowCount ? current.rowNumbers : extendTo(rowCount);
    }

    private synchronized int[] extendTo(int rowCount) {
        Sorted current = latest;
        if (current.rowCount >= rowCount) {
            return current.rowNumbers;
        }
        int[] added = sorted(current.rowCount + 1, rowCount);
        int[] all = current.rowNumbers.length == 0 ? added : merged(current.rowNumbers, added);
        latest = new Sorted(rowCount, all);
        return all;
    }

    private int[] sorted(int first, int last) {
        int[] found =
                IntStream.rangeClosed(first, last).filter(row -> rows.isIn(row, table)).toArray();
        KeyPrefixSort.sort(rows, found);

        int count = 0;
        for (int row : found) {
            boolean again = count > 0 && rows.compareKeys(found[count - 1], row) == 0;
            found[again ? count - 1 : count++] = row;
        }
        return Arrays.copyOf(found, count);
    }

    private int[] merged(int[] current, int[] added) {
        int[] all = new int[current.length + added.length];
        int count = 0;
        int copied = 0;
        for (int row : added) {
            int at = lowerBound(current, copied, row);
            System.arraycopy(current, copied, all, count, at - copied);
            count += at - copied;
            all[count++] = row;
            boolean replaces = at < current.length && rows.compareKeys(current[at], row) == 0;
            copied = replaces ? at + 1 : at;
        }
        System.arraycopy(current, copied, all, count, current.length - copied);
        return Arrays.copyOf(all, count + current.length - copied);
    }

    private int lowerBound(int[] current, int from, int row) {
        int low = from;
        int high = current.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (rows.compareKeys(current[middle], row) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// The index of the first row whose key is not below `key`, in an array returned by [#upTo].
    int lowerBound(int[] rowNumbers, Bytes key) {
        int low = 0;
        int high = rowNumbers.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (rows.compareKey(rowNumbers[middle], key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
