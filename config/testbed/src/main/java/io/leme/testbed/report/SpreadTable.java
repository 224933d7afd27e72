package io.leme.testbed.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Collects values by the name of their figure, for a table with the spread of each figure.
public final class SpreadTable {
    private final Map<String, List<Double>> values = new LinkedHashMap<>();

    public void add(String figure, double value) {
        values.computeIfAbsent(figure, _ -> new ArrayList<>()).add(value);
    }

    public Spread spread(String figure) {
        return Spread.of(
                values.getOrDefault(figure, List.of()).stream()
                        .mapToDouble(each -> each)
                        .toArray());
    }

    /// The cells of a row.
    public static List<String> row(String name, double... figures) {
        return Stream.concat(Stream.of(name), Arrays.stream(figures).mapToObj(Spread::format))
                .toList();
    }

    /// A row for each figure, in the order of their first values.
    public String text() {
        List<List<String>> rows =
                new ArrayList<>(List.of(List.of("", "median", "least", "greatest")));
        for (String figure : values.keySet()) {
            Spread spread = spread(figure);
            rows.add(row(figure, spread.median(), spread.least(), spread.greatest()));
        }
        return TextTable.layOut(rows);
    }
}
