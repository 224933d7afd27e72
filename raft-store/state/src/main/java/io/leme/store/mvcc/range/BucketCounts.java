package io.leme.store.mvcc.range;

import java.util.Arrays;

/// The counts of the buckets, in pages, so that a change after a [#copy] copies one page and not
/// all counts. One thread changes it; any may read a copy.
final class BucketCounts {
    private static final int PAGE_SIZE = 128;

    private int[][] pages;

    /// The pages of the last copy, which must not change.
    private int[][] shared;

    private BucketCounts(int[][] pages) {
        this.pages = pages;
        shared = pages;
    }

    static BucketCounts of(int... counts) {
        int[][] pages = new int[Math.ceilDiv(counts.length, PAGE_SIZE)][];
        Arrays.setAll(
                pages,
                page ->
                        Arrays.copyOfRange(
                                counts,
                                page * PAGE_SIZE,
                                Math.min(counts.length, (page + 1) * PAGE_SIZE)));
        return new BucketCounts(pages);
    }

    BucketCounts copy() {
        shared = pages;
        return new BucketCounts(pages);
    }

    int get(int bucket) {
        return pages[bucket / PAGE_SIZE][bucket % PAGE_SIZE];
    }

    @SuppressWarnings("ReferenceEquality") // Whether a copy shares the array.
    void add(int bucket, int difference) {
        int page = bucket / PAGE_SIZE;
        if (pages == shared) {
            pages = pages.clone();
        }
        if (pages[page] == shared[page]) {
            pages[page] = pages[page].clone();
        }
        pages[page][bucket % PAGE_SIZE] += difference;
    }

    /// A copy with other counts in place of those from `from` to before `until`.
    BucketCounts replaced(int from, int until, int... others) {
        int[] before = Arrays.stream(pages).flatMapToInt(Arrays::stream).toArray();
        int[] after = Arrays.copyOf(before, before.length - (until - from) + others.length);
        System.arraycopy(others, 0, after, from, others.length);
        System.arraycopy(before, until, after, from + others.length, before.length - until);
        return of(after);
    }
}
