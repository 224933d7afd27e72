package io.leme.testbed.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Formats the results as text tables, one for each scenario.
public final class TextTable {
    private TextTable() {}

    public static String of(Results results) {
        String tables =
                results.scenarios().stream()
                        .map(scenario -> of(results, scenario))
                        .collect(Collectors.joining(System.lineSeparator()));
        return tables + problems(results);
    }

    /// The results of one server as one table, with a row for each step of its run.
    public static String ofSteps(Results results) {
        if (results.samples().isEmpty()) {
            return problems(results);
        }
        String server = results.servers().getFirst();
        List<Figure> figures =
                results.samples().stream()
                        .flatMap(sample -> sample.figures().keySet().stream())
                        .distinct()
                        .sorted()
                        .toList();
        List<List<String>> rows = new ArrayList<>();
        rows.add(heading(server, figures));
        for (String scenario : results.scenarios()) {
            List<Sample> samples = results.of(scenario, server);
            List<String> cells = new ArrayList<>(List.of("  " + scenario));
            for (Figure figure : figures) {
                double median = figure.over(samples).median();
                cells.add(Double.isFinite(median) ? Spread.format(median) : "");
            }
            rows.add(cells);
        }
        return layOut(rows) + problems(results);
    }

    private static String problems(Results results) {
        return results.problems().stream().map("! %s%n"::formatted).collect(Collectors.joining());
    }

    /// The table of one scenario: one row for each server, then the ratios of the first one to the
    /// others.
    static String of(Results results, String scenario) {
        List<Figure> figures = results.figures(scenario);
        List<List<String>> rows = new ArrayList<>();
        rows.add(heading("server", figures));
        List<String> servers = results.servers(scenario);
        for (String server : servers) {
            rows.add(row(results, scenario, server));
        }
        for (String other : servers.subList(1, servers.size())) {
            rows.add(ratios(results, scenario, servers.getFirst(), other));
        }
        return "%s%n%s%s".formatted(scenario, layOut(rows), failures(results, scenario, servers));
    }

    /// @param first heading of the first column
    private static List<String> heading(String first, List<Figure> figures) {
        List<String> cells = new ArrayList<>(List.of("  " + first));
        for (Figure figure : figures) {
            cells.add(figure.heading() + " " + figure.unit());
        }
        return cells;
    }

    private static List<String> row(Results results, String scenario, String server) {
        List<String> cells = new ArrayList<>(List.of("  " + server));
        for (Figure figure : results.figures(scenario)) {
            cells.add(cell(figure.over(results.of(scenario, server))));
        }
        return cells;
    }

    public static String cell(Spread spread) {
        return "%s [%s-%s]"
                .formatted(
                        Spread.format(spread.median()),
                        Spread.format(spread.least()),
                        Spread.format(spread.greatest()));
    }

    private static List<String> ratios(
            Results results, String scenario, String first, String other) {
        List<String> cells = new ArrayList<>(List.of("  " + first + " / " + other));
        for (Figure figure : results.figures(scenario)) {
            double ratio = results.ratio(figure, scenario, first, other);
            boolean comparable = !figure.isCheck() && Double.isFinite(ratio) && ratio >= 0;
            cells.add(comparable ? Spread.format(ratio) + " x" : "");
        }
        return cells;
    }

    private static String failures(Results results, String scenario, List<String> servers) {
        StringBuilder text = new StringBuilder();
        for (String server : servers) {
            results.failures(scenario, server)
                    .ifPresent(what -> text.append("  ! %s: %s%n".formatted(server, what)));
        }
        return text.toString();
    }

    /// Aligns the cells of rows of equal length in columns.
    public static String layOut(List<List<String>> rows) {
        int columns = rows.getFirst().size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                line.append(("%-" + widths[i] + "s  ").formatted(row.get(i)));
            }
            text.append(line.toString().stripTrailing()).append(System.lineSeparator());
        }
        return text.toString();
    }

    /// A table with one row for each label that occurs in any of the columns.
    public static String ofColumns(List<Map<String, String>> columns) {
        List<List<String>> rows = new ArrayList<>();
        for (String label :
                columns.stream().flatMap(each -> each.keySet().stream()).distinct().toList()) {
            rows.add(new ArrayList<>(List.of(label)));
            columns.forEach(column -> rows.getLast().add(column.getOrDefault(label, "-")));
        }
        return rows.isEmpty() ? "" : layOut(rows);
    }
}
