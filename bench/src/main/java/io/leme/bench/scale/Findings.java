package io.leme.bench.scale;

import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.report.Spread;
import io.leme.testbed.report.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/// The figures of one step or of a final check, in the order in which they were found.
///
/// @param figures by their labels, as they are printed
record Findings(Map<String, String> figures, List<String> problems) {
    private static final double MEBIBYTE = 1 << 20;

    Findings() {
        this(new LinkedHashMap<>(), new ArrayList<>());
    }

    boolean passed() {
        return problems.isEmpty();
    }

    void count(String label, long count) {
        figures.put(label, String.format(Locale.ROOT, "%,d", count));
    }

    void measure(String label, double value) {
        figures.put(label, Spread.format(value));
    }

    /// The 99th percentile, and the number of values.
    void latency(String what, Histogram micros) {
        if (micros.getTotalCount() > 0) {
            String p99 = Spread.format(micros.getValueAtPercentile(99) / 1e3);
            figures.put(
                    what + ", p99 ms (of)",
                    String.format(Locale.ROOT, "%s (%,d)", p99, micros.getTotalCount()));
        }
    }

    /// The resident memory of processes, now and at its peak, unless they are unknown or gone.
    void memory(String whose, ProcessGroup processes) {
        long resident = processes.residentBytes().sum();
        if (resident > 0) {
            long peak = processes.peakResidentBytes();
            count(whose + " resident, MB", Math.round(resident / MEBIBYTE));
            count(whose + " resident at peak, MB", Math.round(peak / MEBIBYTE));
        }
    }

    /// A table with a column for each of the findings, and their problems.
    static String table(List<Findings> columns) {
        return TextTable.ofColumns(columns.stream().map(Findings::figures).toList()).indent(2)
                + columns.stream()
                        .flatMap(each -> each.problems.stream())
                        .map("  ! %s%n"::formatted)
                        .collect(Collectors.joining());
    }
}
