package io.leme.bench.keys;

import io.leme.bench.keys.OperationCycle.KeyOperation;
import io.leme.testbed.report.Spread;
import io.leme.testbed.report.TextTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects the times of operations, and lists how their medians differ between Leme and etcd. The
/// bare store stands beside them, because a gateway can only add to its time.
final class GapTable {
    private final Map<Row, Map<Contender, List<Long>>> times = new LinkedHashMap<>();

    enum Contender {
        GATEWAYS,
        BARE_STORE,
        ETCD
    }

    /// @param data the keys and namespaces that the servers have
    record Row(KeyOperation operation, String api, String data) {}

    void add(Row row, Contender contender, long nanos) {
        times.computeIfAbsent(row, _ -> new EnumMap<>(Contender.class))
                .computeIfAbsent(contender, _ -> new ArrayList<>())
                .add(nanos);
    }

    /// The worst ratio comes first.
    String text() {
        List<Row> rows =
                times.keySet().stream()
                        .sorted(Comparator.comparingDouble(row -> -ratio(row, Contender.GATEWAYS)))
                        .toList();
        var cells = new ArrayList<List<String>>();
        cells.add(
                List.of(
                        "operation",
                        "API",
                        "data",
                        "Leme us",
                        "etcd us",
                        "Leme / etcd",
                        "bare store / etcd",
                        "calls"));
        for (Row row : rows) {
            cells.add(
                    List.of(
                            row.operation.toString(),
                            row.api,
                            row.data,
                            Spread.format(micros(row, Contender.GATEWAYS)),
                            Spread.format(micros(row, Contender.ETCD)),
                            Spread.format(ratio(row, Contender.GATEWAYS)),
                            Spread.format(ratio(row, Contender.BARE_STORE)),
                            Integer.toString(of(row, Contender.GATEWAYS).size())));
        }
        return TextTable.layOut(cells)
                + "Leme is slower in %d of %d rows, and its bare store in %d.%n"
                        .formatted(
                                slower(Contender.GATEWAYS),
                                rows.size(),
                                slower(Contender.BARE_STORE));
    }

    private long slower(Contender contender) {
        return times.keySet().stream().filter(row -> ratio(row, contender) > 1).count();
    }

    private double ratio(Row row, Contender contender) {
        return micros(row, contender) / micros(row, Contender.ETCD);
    }

    private double micros(Row row, Contender contender) {
        return Spread.of(of(row, contender).stream().mapToDouble(nanos -> nanos / 1e3)).median();
    }

    private List<Long> of(Row row, Contender contender) {
        return times.getOrDefault(row, Map.of()).getOrDefault(contender, List.of());
    }
}
