package io.leme.bench.compare;

import io.leme.testbed.report.Figure;
import io.leme.testbed.report.HtmlPage;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.Sample;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Draws the plot of the README: p50 and p99 of the open loops, with a bar for each server.
record LatencyPlot(Results results) {
    private static final String TITLE = "Latency of updates on three machines, lower is better";
    private static final List<String> COLOURS = List.of("#2f81f7", "#d4760a", "#3fb950", "#a371f7");
    private static final int WIDTH = 800;
    private static final int TOP = 66;
    private static final int BAR = 17;
    private static final int GAP = 12;
    private static final int LABELS = 200;
    private static final int PANEL = 300;
    private static final int LONGEST_BAR = 250;

    /// @param names of the servers in the legend, by their names in the results
    /// @return empty if no open loop was measured
    Optional<String> svg(Map<String, String> names) {
        var points = new LinkedHashMap<String, Sample.LoadPoint>();
        results.samples()
                .forEach(sample ->
                        sample.point().ifPresent(point -> points.put(sample.scenario(), point)));
        List<String> servers =
                points.keySet().stream()
                        .flatMap(each -> results.servers(each).stream())
                        .distinct()
                        .toList();
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        var svg = new StringBuilder("<title>" + TITLE + "</title>\n");
        svg.append(text(4, 20, "font-size='16' font-weight='bold'", TITLE));
        for (int i = 0; i < servers.size(); i++) {
            int x = WIDTH - 110 * (servers.size() - i);
            svg.append(bar(x, 8, 14, i))
                    .append(
                            text(
                                    x + 20,
                                    20,
                                    "",
                                    names.getOrDefault(servers.get(i), servers.get(i))));
        }
        int row = Math.max(2, servers.size()) * BAR + GAP;
        int y = TOP;
        for (Sample.LoadPoint point : points.values()) {
            String load =
                    format(
                            "%,d a second, %s KB",
                            point.perSecond(),
                            BigDecimal.valueOf(point.valueBytes(), 3)
                                    .stripTrailingZeros()
                                    .toPlainString());
            svg.append(text(LABELS - GAP, y + 16, "text-anchor='end'", load));
            svg.append(
                    text(
                            LABELS - GAP,
                            y + 16 + BAR,
                            "text-anchor='end'",
                            "round trip of " + point.roundTripMillis() + " ms"));
            y += row;
        }
        List<String> scenarios = List.copyOf(points.keySet());
        svg.append(panel(Figure.P50, "p50, ms", LABELS, row, scenarios, servers));
        svg.append(panel(Figure.P99, "p99, ms", LABELS + PANEL, row, scenarios, servers));
        return Optional.of(
                format(
                        "<svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d'"
                                + " viewBox='0 0 %1$d %2$d'"
                                + " font-family='Helvetica, Arial, sans-serif'"
                                + " font-size='14' fill='#767d86' role='img'>\n%3$s</svg>\n",
                        WIDTH, y + 4, svg));
    }

    private String panel(
            Figure figure,
            String heading,
            int x,
            int row,
            List<String> scenarios,
            List<String> servers) {
        var svg = new StringBuilder(text(x, TOP - 10, "font-weight='bold'", heading));
        svg.append(
                format(
                        "<path d='M%d %dv%d' stroke='#767d86'/>\n",
                        x, TOP, row * scenarios.size() - 4));
        double greatest =
                scenarios.stream()
                        .flatMapToDouble(each ->
                                servers.stream()
                                        .mapToDouble(server -> median(figure, each, server)))
                        .filter(Double::isFinite)
                        .max()
                        .orElse(1);
        for (int i = 0; i < scenarios.size(); i++) {
            for (int j = 0; j < servers.size(); j++) {
                double millis = median(figure, scenarios.get(i), servers.get(j));
                if (Double.isFinite(millis)) {
                    int y = TOP + 4 + i * row + j * BAR;
                    double width = LONGEST_BAR * millis / greatest;
                    svg.append(bar(x + 1, y, width, j));
                    svg.append(
                            text(
                                    x + 6 + (int) width,
                                    y + 12,
                                    "font-size='13'",
                                    format(millis < 10 ? "%.1f" : "%.0f", millis)));
                }
            }
        }
        return svg.toString();
    }

    private double median(Figure figure, String scenario, String server) {
        return figure.over(results.of(scenario, server)).median();
    }

    private static String bar(int x, int y, double width, int server) {
        return format(
                "<rect x='%d' y='%d' width='%.1f' height='15' fill='%s'/>\n",
                x, y, width, COLOURS.get(server % COLOURS.size()));
    }

    private static String text(int x, int y, String style, String text) {
        return format("<text x='%d' y='%d' %s>%s</text>\n", x, y, style, HtmlPage.escape(text));
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String format(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
