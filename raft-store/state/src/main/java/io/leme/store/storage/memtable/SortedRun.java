package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Table;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// The newest row of each key of one table among consecutive rows of a [MemTable], in key order. A
/// *place* is a position in that order.
///
/// No row is ever added to a run or to the layers below it. So when a cursor has found no row
/// between two of its deletions, that holds for every reader of the whole run.
///
/// Threads: any.
final class SortedRun {
    private final MemTable rows;
    private final int[] rowNumbers;
    private final int lastRow;

    /// A bit is set if its place and the next hold deletions with no row of any layer between them.
    private final BitSet joined = new BitSet();

    private SortedRun(MemTable rows, int[] rowNumbers, int lastRow) {
        this.rows = rows;
        this.rowNumbers = rowNumbers;
        this.lastRow = lastRow;
    }

    /// Sorts the rows from `firstRow` to `lastRow`, both inclusive.
    static SortedRun of(MemTable rows, Table table, int firstRow, int lastRow) {
        int[] found = rows.newestRows(table, firstRow, lastRow);
        int last = found.length == 0 ? MemTable.NONE : found[found.length - 1];
        KeyPrefixSort.sort(rows, found);
        return new SortedRun(rows, found, last);
    }

    /// Merges this run with the one whose rows follow it.
    SortedRun merge(SortedRun newer) {
        int[] all = new int[size() + newer.size()];
        int count = 0;
        int copied = 0;
        for (int row : newer.rowNumbers) {
            int at = placeOf(row, copied);
            System.arraycopy(rowNumbers, copied, all, count, at - copied);
            count += at - copied;
            all[count++] = row;
            boolean replaces = at < size() && rows.compareKeys(rowNumbers[at], row) == 0;
            copied = replaces ? at + 1 : at;
        }
        System.arraycopy(rowNumbers, copied, all, count, size() - copied);
        count += size() - copied;
        return new SortedRun(
                rows, count == all.length ? all : Arrays.copyOf(all, count), newer.lastRow);
    }

    private int placeOf(int row, int from) {
        int low = from;
        int high = size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (rows.compareKeys(rowNumbers[middle], row) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// The first place whose key is not below `key`. Null is above all keys.
    int lowerBound(@Nullable Bytes key) {
        if (key == null) {
            return size();
        }
        int low = 0;
        int high = size();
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

    int size() {
        return rowNumbers.length;
    }

    /// The highest row number.
    int lastRow() {
        return lastRow;
    }

    int row(int place) {
        return rowNumbers[place];
    }

    Bytes key(int place) {
        return rows.key(rowNumbers[place]);
    }

    /// The first place from `from` on that holds no deletion, or `end`.
    int nextPut(int from, int end) {
        int place = from;
        while (place < end && rows.isDeletion(rowNumbers[place])) {
            place++;
        }
        return place;
    }

    /// Records that a cursor found no row between the deletion at `place` and the one before it.
    /// Returns the furthest deletion in its direction up to which there is known to be none either.
    synchronized int joinDeletion(int place, boolean reverse) {
        joined.set(reverse ? place : place - 1);
        return reverse ? joined.previousClearBit(place) + 1 : joined.nextClearBit(place);
    }
}
