package io.leme.testbed.report;

import io.leme.testbed.load.Measurement;
import io.leme.testbed.report.LineChart.Axis;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// Draws the charts of [HtmlPage]. A server has the same colour in all of them.
record ResultCharts(Results results) {
    private static final int COLOURS = 4;
    private static final int LABEL_WIDTH = 70;
    private static final int BAR_WIDTH = 270;
    private static final int ROW = 26;
    private static final List<Double> PERCENTILES =
            DoubleStream.of(0, 10, 25, 50, 75, 90, 95, 98, 99, 99.5, 99.8, 99.9, 99.95, 99.99)
                    .boxed()
                    .toList();

    /// Gives the same width to each of four nines.
    private static final Axis NINES =
            new Axis(
                    percentile -> -Math.log10(1 - percentile / 100) / 4,
                    List.of(0.0, 50.0, 90.0, 99.0, 99.9, 99.99));

    private int colour(String server) {
        return results.servers().indexOf(server) % COLOURS;
    }

    /// One bar for each server, with a whisker from the lowest to the highest round.
    String bars(String scenario, Figure figure) {
        double greatest = values(figure, List.of(scenario)).reduce(0, Math::max);
        double scale = BAR_WIDTH / (greatest > 0 ? greatest : 1);
        var svg = new Svg();
        int y = 0;
        for (String server : results.servers(scenario)) {
            Spread spread = figure.over(results.of(scenario, server));
            svg.text("label", 0, y + 17, server);
            svg.text("number", LineChart.NARROW, y + 17, Spread.format(spread.median()));
            if (Double.isFinite(spread.median())) {
                double width = Math.max(1, spread.median() * scale);
                double from = LABEL_WIDTH + spread.least() * scale;
                double to = LABEL_WIDTH + spread.greatest() * scale;
                svg.bar("c" + colour(server), LABEL_WIDTH, y + 5, width, ROW - 10, "");
                svg.line("whisker", from, y + ROW / 2.0, to, y + ROW / 2.0);
            }
            y += ROW;
        }
        return svg.image(LineChart.NARROW, y, figure.heading);
    }

    /// Milliseconds by percentile, with all rounds merged.
    String latencies(String scenario) {
        Map<String, Measurement> merged = new LinkedHashMap<>();
        for (String server : results.servers(scenario)) {
            for (Sample round : results.of(scenario, server)) {
                merged.merge(server, round.measurement(), Measurement::plus);
            }
        }
        Measurement all = merged.values().stream().reduce(Measurement::plus).orElseThrow();
        double low = Math.max(all.latencyMillis(0), 0.001);
        double high =
                merged.values().stream()
                        .map(each -> each.latencyMillis(99.99))
                        .reduce(2 * low, Math::max);
        double firstTick = Math.pow(10, Math.ceil(Math.log10(low)));
        var ticks = Stream.iterate(firstTick, tick -> tick <= high, tick -> 10 * tick).toList();
        var chart = new LineChart(LineChart.WIDE, NINES, Axis.logarithmic(low, high, ticks));
        merged.forEach((server, rounds) ->
                chart.line(colour(server), PERCENTILES, at -> at, rounds::latencyMillis));
        return chart.image("percentile");
    }

    /// One figure over scenarios that differ in one condition.
    ///
    /// @param scenarios at least two, by the value of that condition
    String sweep(NavigableMap<Double, String> scenarios, Figure figure, String caption) {
        var ticks = List.copyOf(scenarios.keySet());
        var chart =
                new LineChart(
                        LineChart.NARROW,
                        Axis.logarithmic(ticks.getFirst(), ticks.getLast(), ticks),
                        Axis.linear(values(figure, scenarios.values())));
        for (String server : results.servers()) {
            Map<Double, Spread> points = new TreeMap<>();
            scenarios.forEach(
                    (at, title) -> points.put(at, figure.over(results.of(title, server))));
            points.values().removeIf(spread -> !Double.isFinite(spread.median()));
            int colour = colour(server);
            chart.line(colour, points.entrySet(), Map.Entry::getKey, at -> at.getValue().median());
            points.forEach((at, spread) -> chart.mark(colour, at, spread));
        }
        return chart.image(caption);
    }

    private DoubleStream values(Figure figure, Collection<String> scenarios) {
        return results.samples().stream()
                .filter(sample -> scenarios.contains(sample.scenario()))
                .mapToDouble(sample -> sample.figures().getOrDefault(figure, 0.0))
                .filter(Double::isFinite);
    }
}
