package io.leme.store.storage.memtable;

import java.util.Arrays;

/// Sorts the rows of a [MemTable] by their keys. Rows with the same key stay in the order in which
/// they were written.
///
/// Keys often share long prefixes, and comparing two of them means reading two distant places in
/// memory. So each row gets a sort *prefix*: the bytes that follow the common prefix of all keys,
/// and the index of the row in the list. The prefixes are sorted as numbers. Rows with equal
/// prefixes are sorted in the same way by the bytes that follow.
final class KeyPrefixSort {
    /// Up to this many rows are sorted by insertion, key by key.
    private static final int INSERTION_SORT_ROWS = 8;

    /// Bounds the recursion, which would be very deep if each key is a prefix of the next one.
    private static final int MAX_ROUNDS = 32;

    private final MemTable rows;
    private final int[] rowNumbers;

    private KeyPrefixSort(MemTable rows, int[] rowNumbers) {
        this.rows = rows;
        this.rowNumbers = rowNumbers;
    }

    /// Sorts `rowNumbers`, which must be in the order in which the rows were written.
    static void sort(MemTable rows, int[] rowNumbers) {
        new KeyPrefixSort(rows, rowNumbers).sort(0, rowNumbers.length, 1);
    }

    private void sort(int from, int until, int round) {
        int count = until - from;
        if (count <= INSERTION_SORT_ROWS) {
            insertionSort(from, until);
            return;
        }
        if (round > MAX_ROUNDS) {
            comparisonSort(from, until);
            return;
        }
        int indexBits = Integer.SIZE - Integer.numberOfLeadingZeros(count - 1);
        long[] prefixes = prefixes(from, until, commonBytes(from, until), indexBits);
        Arrays.sort(prefixes);

        int[] before = Arrays.copyOfRange(rowNumbers, from, until);
        int indexMask = (1 << indexBits) - 1;
        for (int i = 0; i < count; i++) {
            rowNumbers[from + i] = before[(int) prefixes[i] & indexMask];
        }
        int first = 0;
        for (int i = 1; i <= count; i++) {
            if (i == count || prefixes[i] >>> indexBits != prefixes[first] >>> indexBits) {
                if (i - first == count) {
                    // All rows have the same key, or keys that differ only in trailing zeros.
                    comparisonSort(from, until);
                } else {
                    sort(from + first, from + i, round + 1);
                }
                first = i;
            }
        }
    }

    private long[] prefixes(int from, int until, int common, int indexBits) {
        long[] prefixes = new long[until - from];
        for (int i = 0; i < prefixes.length; i++) {
            // Flips the sign bit, because keys are compared as unsigned bytes.
            long begin = rows.keyBytesFrom(rowNumbers[from + i], common) ^ Long.MIN_VALUE;
            prefixes[i] = begin >>> indexBits << indexBits | i;
        }
        return prefixes;
    }

    private int commonBytes(int from, int until) {
        int common = Integer.MAX_VALUE;
        for (int i = from + 1; i < until && common > 0; i++) {
            common = Math.min(common, rows.sharedKeyBytes(rowNumbers[from], rowNumbers[i]));
        }
        return common;
    }

    private void insertionSort(int from, int until) {
        for (int i = from + 1; i < until; i++) {
            int row = rowNumbers[i];
            int at = i;
            while (at > from && rows.compareKeys(rowNumbers[at - 1], row) > 0) {
                rowNumbers[at] = rowNumbers[at - 1];
                at--;
            }
            rowNumbers[at] = row;
        }
    }

    private void comparisonSort(int from, int until) {
        int[] sorted =
                Arrays.stream(rowNumbers, from, until)
                        .boxed()
                        .sorted(rows::compareKeys)
                        .mapToInt(Integer::intValue)
                        .toArray();
        System.arraycopy(sorted, 0, rowNumbers, from, sorted.length);
    }
}
