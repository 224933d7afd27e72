package io.leme.bench.keys;

import io.leme.bench.keys.OperationCycle.KeyOperation;
import io.leme.testbed.report.Spread;
import io.leme.testbed.report.TextTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects the times of operations, and lists how their medians differ between Leme and etcd.
final class GapTable {
    private final Map<Row, List<Long>> leme = new LinkedHashMap<>();
    private final Map<Row, List<Long>> etcd = new HashMap<>();

    /// @param data the keys and namespaces that the servers have
    record Row(KeyOperation operation, String api, String data) {}

    void add(Row row, boolean ofLeme, long nanos) {
        (ofLeme ? leme : etcd).computeIfAbsent(row, _ -> new ArrayList<>()).add(nanos);
    }

    /// The worst ratio comes first.
    String text() {
        List<Row> rows =
                leme.keySet().stream()
                        .sorted(Comparator.comparingDouble(this::ratio).reversed())
                        .toList();
        var cells = new ArrayList<List<String>>();
        cells.add(
                List.of("operation", "API", "data", "Leme us", "etcd us", "Leme / etcd", "calls"));
        for (Row row : rows) {
            cells.add(
                    List.of(
                            row.operation.toString(),
                            row.api,
                            row.data,
                            Spread.format(micros(leme, row)),
                            Spread.format(micros(etcd, row)),
                            Spread.format(ratio(row)),
                            Integer.toString(leme.getOrDefault(row, List.of()).size())));
        }
        long worse = rows.stream().filter(row -> ratio(row) > 1).count();
        return TextTable.layOut(cells)
                + "Leme is slower in %d of %d rows.%n".formatted(worse, rows.size());
    }

    private double ratio(Row row) {
        return micros(leme, row) / micros(etcd, row);
    }

    private static double micros(Map<Row, List<Long>> times, Row row) {
        return Spread.of(
                        times.getOrDefault(row, List.of()).stream()
                                .mapToDouble(nanos -> nanos / 1e3))
                .median();
    }
}
