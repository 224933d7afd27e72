package io.leme.store.mvcc.range;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Keeps the first `limit` of many elements in the given order, in memory for about twice as many.
/// Elements that compare as equal stay in the order in which they were added.
public final class TopN<T> {
    /// Lets a small limit grow by this many elements before they are sorted.
    private static final int SPARE = 64;

    private final int limit;
    private final Comparator<? super T> order;
    private final List<T> elements = new ArrayList<>();

    public TopN(int limit, Comparator<? super T> order) {
        this.limit = limit;
        this.order = order;
    }

    public void add(T element) {
        elements.add(element);
        if (elements.size() >= 2L * limit + SPARE) {
            trim();
        }
    }

    private void trim() {
        elements.sort(order);
        if (elements.size() > limit) {
            elements.subList(limit, elements.size()).clear();
        }
    }

    /// Returns the internal list: a caller that changes it must not add elements afterwards.
    public List<T> sorted() {
        trim();
        return elements;
    }
}
