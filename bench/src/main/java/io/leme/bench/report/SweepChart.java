package io.leme.bench.report;

import io.leme.bench.report.Sample.LoadPoint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/// Draws one figure over scenarios that differ only in the load, or only in the size of the values,
/// with one line for each server. The horizontal axis is logarithmic.
final class SweepChart {
    private static final int WIDTH = 420;
    private static final int HEIGHT = 220;
    private static final int LEFT = 50;
    private static final int TOP = 10;
    private static final int BASE = HEIGHT - 40;
    private static final int INSET = 25;

    private final Results results;
    private final NavigableMap<Integer, String> scenarios;
    private final Figure figure;
    private final double step;
    private final int steps;

    /// @param scenarios at least two, by their position on the horizontal axis
    private SweepChart(Results results, NavigableMap<Integer, String> scenarios, Figure figure) {
        this.results = results;
        this.scenarios = scenarios;
        this.figure = figure;
        double greatest =
                results.samples().stream()
                        .filter(sample -> scenarios.containsValue(sample.scenario()))
                        .mapToDouble(sample -> sample.figures().getOrDefault(figure, 0.0))
                        .reduce(0.01, Math::max);
        this.step = roundUp(greatest / 5);
        this.steps = (int) Math.ceil(greatest / step);
    }

    /// The charts of all sweeps among the scenarios, as sections of the page.
    static String sections(Results results) {
        StringBuilder html = new StringBuilder();
        sweeps(results, LoadPoint::perSecond, point -> point.valueBytes() + " bytes")
                .forEach((conditions, scenarios) ->
                        html.append(
                                section(
                                        "Latency over load, " + conditions,
                                        new SweepChart(results, scenarios, Figure.P50)
                                                        .card("ms", "writes a second")
                                                + new SweepChart(results, scenarios, Figure.P99)
                                                        .card("ms", "writes a second"))));
        sweeps(results, LoadPoint::valueBytes, point -> point.perSecond() + " a second")
                .forEach((conditions, scenarios) ->
                        html.append(
                                section(
                                        "CPU time of a write over its size, " + conditions,
                                        new SweepChart(results, scenarios, Figure.CPU)
                                                .card("us per write", "bytes of a value"))));
        return html.toString();
    }

    private static String section(String heading, String cards) {
        return "<h2>%s</h2><div class='cards'>%s</div>".formatted(heading, cards);
    }

    /// The scenarios by the conditions that they share, and then by the one that varies.
    private static Map<String, NavigableMap<Integer, String>> sweeps(
            Results results, ToIntFunction<LoadPoint> varied, Function<LoadPoint, String> fixed) {
        Map<String, NavigableMap<Integer, String>> sweeps = new LinkedHashMap<>();
        for (Sample sample : results.samples()) {
            sample.point()
                    .ifPresent(point -> {
                        String conditions =
                                "round trip %d ms, %s"
                                        .formatted(point.roundTripMillis(), fixed.apply(point));
                        sweeps.computeIfAbsent(conditions, _ -> new TreeMap<>())
                                .put(varied.applyAsInt(point), sample.scenario());
                    });
        }
        sweeps.values().removeIf(scenarios -> scenarios.size() < 2);
        return sweeps;
    }

    private String card(String unit, String axis) {
        StringBuilder svg = new StringBuilder(axes(axis));
        List<String> servers = results.servers();
        for (int i = 0; i < servers.size(); i++) {
            svg.append(line(servers.get(i), i % 4));
        }
        return format(
                "<div class='card'><h3>%s<span>%s, less is better</span></h3>"
                        + "<svg viewBox='0 0 %d %d' role='img' aria-label='%1$s over %s'>"
                        + "%s</svg></div>",
                figure.heading(), unit, WIDTH, HEIGHT, axis, svg);
    }

    private String axes(String axis) {
        StringBuilder svg = new StringBuilder();
        for (int i = 0; i <= steps; i++) {
            double y = y(i * step);
            String label = format(step < 1 ? "%.2f" : "%,.0f", i * step);
            svg.append(format("<path class='grid' d='M%d %.1fH%d'/>", LEFT, y, WIDTH))
                    .append(text("scale", LEFT - 6, y + 4, label));
        }
        for (int position : scenarios.keySet()) {
            svg.append(text("tick", x(position), BASE + 17, format("%,d", position)));
        }
        return svg + text("tick", (LEFT + WIDTH) / 2.0, HEIGHT - 5, axis);
    }

    private String line(String server, int colour) {
        StringBuilder points = new StringBuilder();
        StringBuilder marks = new StringBuilder();
        scenarios.forEach((position, scenario) -> {
            Spread spread = figure.over(results.of(scenario, server));
            if (Double.isFinite(spread.median())) {
                points.append(format("%.1f,%.1f ", x(position), y(spread.median())));
                marks.append(mark(x(position), spread, colour));
            }
        });
        return format("<polyline class='line l%d' points='%s'/>%s", colour, points, marks);
    }

    private String mark(double x, Spread spread, int colour) {
        return format(
                "<path class='whisker' d='M%.1f %.1fV%.1f'/>"
                        + "<circle class='c%d' cx='%1$.1f' cy='%.1f' r='4'>"
                        + "<title>%s</title></circle>",
                x,
                y(spread.least()),
                y(spread.greatest()),
                colour,
                y(spread.median()),
                Spread.format(spread.median()));
    }

    private double x(int position) {
        double first = scenarios.firstKey();
        double part = Math.log(position / first) / Math.log(scenarios.lastKey() / first);
        return LEFT + INSET + part * (WIDTH - LEFT - 2 * INSET);
    }

    private double y(double value) {
        return BASE - value / (steps * step) * (BASE - TOP);
    }

    /// The next of 1, 2 and 5 times a power of ten.
    private static double roundUp(double value) {
        double power = Math.pow(10, Math.floor(Math.log10(value)));
        for (int digit : List.of(1, 2, 5)) {
            if (value <= digit * power) {
                return digit * power;
            }
        }
        return 10 * power;
    }

    private static String text(String style, double x, double y, String text) {
        return format("<text class='%s' x='%.1f' y='%.1f'>%s</text>", style, x, y, text);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
