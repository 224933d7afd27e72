package io.leme.testbed.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects values by the name of their figure, for a table with the spread of each figure.
public final class SpreadTable {
    private final Map<String, List<Double>> values = new LinkedHashMap<>();

    public void add(String figure, double value) {
        values.computeIfAbsent(figure, _ -> new ArrayList<>()).add(value);
    }

    public Spread spread(String figure) {
        return Spread.of(values.getOrDefault(figure, List.of()).stream().mapToDouble(each -> each));
    }

    /// In the order of their first values.
    public List<String> figures() {
        return List.copyOf(values.keySet());
    }

    /// A row for each figure.
    public String text() {
        var table = new ResultCollector(_ -> {});
        for (String figure : figures()) {
            table.put("", figure);
            table.measure("median", spread(figure).median());
            table.measure("least", spread(figure).least());
            table.measure("greatest", spread(figure).greatest());
            table.endRow("");
        }
        return table.text();
    }
}
