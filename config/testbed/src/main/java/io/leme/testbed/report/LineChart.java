package io.leme.testbed.report;

import java.text.NumberFormat;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// Draws lines over two axes.
public final class LineChart {
    static final int WIDE = 860;
    static final int NARROW = 420;
    private static final int HEIGHT = 220;
    private static final int LEFT = 50;
    private static final int TOP = 10;
    private static final int BASE = HEIGHT - 40;
    private static final int INSET = 25;

    private final Svg svg = new Svg();
    private final int width;
    private final Axis horizontal;
    private final Axis vertical;

    /// @param position maps a value to the range from 0 to 1
    /// @param ticks the values that get a label
    record Axis(DoubleUnaryOperator position, List<Double> ticks) {
        /// Begins at 0, and has at most five steps of 1, 2 or 5 times a power of ten.
        static Axis linear(DoubleStream values) {
            double greatest = values.reduce(0.01, Math::max);
            double power = Math.pow(10, Math.floor(Math.log10(greatest / 5)));
            double step =
                    DoubleStream.of(power, 2 * power, 5 * power)
                            .filter(each -> each >= greatest / 5)
                            .findFirst()
                            .orElse(10 * power);
            int steps = (int) Math.ceil(greatest / step);
            return new Axis(
                    value -> value / (steps * step),
                    IntStream.rangeClosed(0, steps).mapToObj(i -> i * step).toList());
        }

        static Axis logarithmic(double low, double high, List<Double> ticks) {
            return new Axis(
                    value -> Math.log(Math.max(value, low) / low) / Math.log(high / low), ticks);
        }
    }

    LineChart(int width, Axis horizontal, Axis vertical) {
        this.width = width;
        this.horizontal = horizontal;
        this.vertical = vertical;
        NumberFormat labels = NumberFormat.getInstance(Locale.ROOT);
        for (double tick : vertical.ticks) {
            svg.line("grid", LEFT, y(tick), width, y(tick));
            svg.text("scale", LEFT - 6, y(tick) + 4, labels.format(tick));
        }
        for (double tick : horizontal.ticks) {
            svg.line("grid", x(tick), TOP, x(tick), BASE);
            svg.text("tick", x(tick), BASE + 17, labels.format(tick));
        }
    }

    /// An SVG file with one line over linear axes.
    public static <T> String file(
            String caption, List<T> points, ToDoubleFunction<T> x, ToDoubleFunction<T> y) {
        var chart =
                new LineChart(
                        WIDE,
                        Axis.linear(points.stream().mapToDouble(x)),
                        Axis.linear(points.stream().mapToDouble(y)));
        chart.line(0, points, x, y);
        chart.svg.draw(
                "<style>%ssvg{background:var(--card);font-family:sans-serif}</style>",
                HtmlPage.STYLE);
        return chart.image(caption).replace("<svg ", "<svg xmlns='http://www.w3.org/2000/svg' ");
    }

    <T> void line(int colour, Collection<T> points, ToDoubleFunction<T> x, ToDoubleFunction<T> y) {
        svg.draw("<polyline class='line l%d' points='", colour);
        for (T point : points) {
            svg.draw("%.1f,%.1f ", x(x.applyAsDouble(point)), y(y.applyAsDouble(point)));
        }
        svg.draw("'/>");
    }

    /// Draws a point at the median, with a whisker over all rounds.
    void mark(int colour, double at, Spread spread) {
        svg.line("whisker", x(at), y(spread.least()), x(at), y(spread.greatest()));
        svg.draw(
                "<circle class='c%d' cx='%.1f' cy='%.1f' r='4'><title>%s</title></circle>",
                colour, x(at), y(spread.median()), Spread.format(spread.median()));
    }

    String image(String caption) {
        svg.text("tick", (LEFT + width) / 2.0, HEIGHT - 5, caption);
        return svg.image(width, HEIGHT, caption);
    }

    private double x(double value) {
        return LEFT + INSET + horizontal.position.applyAsDouble(value) * (width - LEFT - 2 * INSET);
    }

    private double y(double value) {
        return BASE - vertical.position.applyAsDouble(value) * (BASE - TOP);
    }
}
