package io.leme.testbed.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats the results as text tables, one for each scenario.
public final class TextTable {
    /// The system property that has all tables written in Markdown.
    public static final String MARKDOWN_PROPERTY = "leme.bench.markdown";

    private TextTable() {}

    public static String of(Results results) {
        if (Boolean.getBoolean(MARKDOWN_PROPERTY)) {
            return ofSteps(results);
        }
        String tables =
                results.scenarios().stream()
                        .map(scenario -> of(results, scenario))
                        .collect(Collectors.joining(System.lineSeparator()));
        return tables + lines("! ", results.problems());
    }

    /// A row for each step or scenario, and for each server if there are several.
    public static String ofSteps(Results results) {
        List<String> servers = results.servers();
        List<Figure> figures = results.figures();
        List<List<String>> rows = new ArrayList<>();
        String corner = servers.size() == 1 ? servers.getFirst() : "scenario: server";
        rows.add(cells(corner, figures, Figure::label));
        for (String scenario : results.scenarios()) {
            for (String server : results.servers(scenario)) {
                List<Sample> rounds = results.of(scenario, server);
                String name = servers.size() == 1 ? scenario : scenario + ": " + server;
                rows.add(cells(name, figures, figure -> shortCell(figure.over(rounds))));
            }
        }
        return (servers.isEmpty() ? "" : layOut(rows)) + failuresAndProblems(results);
    }

    private static String shortCell(Spread spread) {
        String median = Double.isFinite(spread.median()) ? Spread.format(spread.median()) : "";
        return spread.least() < spread.greatest() ? cell(spread) : median;
    }

    /// The results of one server, with a column for each step of its run.
    public static String byFigure(Results results) {
        List<Map<String, String>> columns = new ArrayList<>();
        for (Sample step : results.samples()) {
            var column = new LinkedHashMap<>(Map.of(step.server(), step.scenario()));
            new TreeMap<>(step.figures())
                    .forEach((figure, value) -> column.put(figure.label(), Spread.format(value)));
            column.put("failed requests", Long.toString(step.measurement().failures()));
            columns.add(column);
        }
        return ofColumns(columns) + failuresAndProblems(results);
    }

    private static String failuresAndProblems(Results results) {
        return results.scenarios().stream()
                        .map(each -> failures(results, each, each + ": "))
                        .collect(Collectors.joining())
                + lines("! ", results.problems());
    }

    public static String lines(String prefix, List<String> texts) {
        return texts.stream()
                .map(text -> prefix + text + System.lineSeparator())
                .collect(Collectors.joining());
    }

    /// The table of one scenario: one row for each server, then the ratios of the first one to the
    /// others.
    static String of(Results results, String scenario) {
        List<Figure> figures = results.figures(scenario);
        List<List<String>> rows = new ArrayList<>();
        rows.add(cells("server", figures, Figure::label));
        List<String> servers = results.servers(scenario);
        for (String server : servers) {
            List<Sample> rounds = results.of(scenario, server);
            rows.add(cells(server, figures, figure -> cell(figure.over(rounds))));
        }
        for (String other : servers.subList(1, servers.size())) {
            rows.add(ratios(results, scenario, servers.getFirst(), other));
        }
        return "%s%n%s%s".formatted(scenario, layOut(rows), failures(results, scenario, ""));
    }

    private static List<String> cells(
            String first, List<Figure> figures, Function<Figure, String> cell) {
        return Stream.concat(Stream.of("  " + first), figures.stream().map(cell)).toList();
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
        return cells(
                first + " / " + other,
                results.figures(scenario),
                figure -> {
                    double ratio = results.ratio(figure, scenario, first, other);
                    boolean comparable = !figure.isCheck() && Double.isFinite(ratio) && ratio >= 0;
                    return comparable ? Spread.format(ratio) + " x" : "";
                });
    }

    private static String failures(Results results, String scenario, String prefix) {
        var text = new StringBuilder();
        for (String server : results.servers(scenario)) {
            results.failures(scenario, server)
                    .ifPresent(
                            what -> text.append("  ! %s%s: %s%n".formatted(prefix, server, what)));
        }
        return text.toString();
    }

    /// Aligns the cells of rows of equal length in columns.
    public static String layOut(List<List<String>> rows) {
        if (rows.isEmpty()) {
            return "";
        }
        if (Boolean.getBoolean(MARKDOWN_PROPERTY)) {
            return markdown(rows);
        }
        var format = new StringBuilder();
        for (int i = 0; i < rows.getFirst().size(); i++) {
            int column = i;
            int width =
                    rows.stream().mapToInt(row -> row.get(column).length()).reduce(1, Math::max);
            format.append("%-").append(width).append("s  ");
        }
        Stream<String> aligned =
                rows.stream().map(row -> format.toString().formatted(row.toArray()));
        return lines("", aligned.map(String::stripTrailing).toList());
    }

    static String markdown(List<List<String>> rows) {
        List<String> lines = new ArrayList<>();
        rows.forEach(row -> lines.add("| " + String.join(" | ", row).strip() + " |"));
        lines.add(1, "|---".repeat(rows.getFirst().size()) + "|");
        return "\n" + String.join("\n", lines) + "\n\n";
    }

    /// A table with one row for each label that occurs in any of the columns.
    public static String ofColumns(List<Map<String, String>> columns) {
        List<List<String>> rows = new ArrayList<>();
        for (String label :
                columns.stream().flatMap(each -> each.keySet().stream()).distinct().toList()) {
            rows.add(new ArrayList<>(List.of(label)));
            columns.forEach(column -> rows.getLast().add(column.getOrDefault(label, "-")));
        }
        return layOut(rows);
    }
}
