package io.leme.common.top;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/// How many rows of a list are shown, and which come first.
///
/// @param byBytes whether rows are sorted by their bytes, and not by their count
public record RowLimit(int rows, boolean byBytes) {
    public static final int DEFAULT_ROWS = 20;
    public static final int MAX_ROWS = 256;

    /// @throws IllegalArgumentException with a message for the user
    public RowLimit {
        if (rows < 1 || rows > MAX_ROWS) {
            throw new IllegalArgumentException("limit must be from 1 to " + MAX_ROWS);
        }
    }

    /// The heaviest rows, in order. Equal rows are sorted by their text, so that they keep their
    /// places from one answer to the next.
    public <K, V> Map<K, V> heaviest(Map<K, V> all, Function<V, Amount> amount) {
        Comparator<Amount> count = Comparator.comparingDouble(Amount::count);
        Comparator<Amount> bytes = Comparator.comparingDouble(Amount::bytes);
        Comparator<Amount> order =
                byBytes ? bytes.thenComparing(count) : count.thenComparing(bytes);
        Comparator<Map.Entry<K, V>> heavierFirst =
                Comparator.comparing(row -> amount.apply(row.getValue()), order.reversed());
        Map<K, V> kept = new LinkedHashMap<>();
        all.entrySet().stream()
                .sorted(heavierFirst.thenComparing(row -> String.valueOf(row.getKey())))
                .limit(rows)
                .forEachOrdered(row -> kept.put(row.getKey(), row.getValue()));
        return kept;
    }
}
