package io.leme.bench.report;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Draws one figure over time as an SVG image. Both axes are linear and begin at zero.
public final class TimeChart {
    private static final int LEFT = 60;
    private static final int RIGHT = 820;
    private static final int TOP = 45;
    private static final int BOTTOM = 285;
    private static final int MOST_STEPS = 8;

    public record Point(double minutes, double value) {}

    private TimeChart() {}

    public static String svg(String title, List<Point> points) {
        Scale x =
                Scale.upTo(
                        points.stream().mapToDouble(Point::minutes).max().orElse(0), LEFT, RIGHT);
        Scale y =
                Scale.upTo(points.stream().mapToDouble(Point::value).max().orElse(0), BOTTOM, TOP);
        String line =
                points.stream()
                        .map(each -> x.pixel(each.minutes()) + "," + y.pixel(each.value()))
                        .collect(Collectors.joining(" "));
        return """
        <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 860 320' role='img'
         font-family='sans-serif' font-size='12' fill='#1c2430'>
        <rect width='860' height='320' fill='#fff'/>
        <text x='60' y='25' font-size='15'>%s</text>%s
        <polyline fill='none' stroke='#0b7a75' stroke-width='2' points='%s'/></svg>
        """
                .formatted(HtmlPage.escape(title), grid(x, y), line);
    }

    private static String grid(Scale x, Scale y) {
        StringBuilder svg = new StringBuilder();
        for (int i = 0; i <= x.steps(); i++) {
            svg.append(
                    "<text x='%s' y='%s' text-anchor='middle'>%s min</text>"
                            .formatted(x.pixel(i * x.step()), BOTTOM + 20, x.label(i)));
        }
        for (int i = 0; i <= y.steps(); i++) {
            long at = y.pixel(i * y.step());
            svg.append("<path d='M%s %sH%s' stroke='#d9dee7'/>".formatted(LEFT, at, RIGHT));
            svg.append(
                    "<text x='%s' y='%s' text-anchor='end'>%s</text>"
                            .formatted(LEFT - 8, at + 4, y.label(i)));
        }
        return svg.toString();
    }

    private record Scale(double step, int steps, int firstPixel, int lastPixel) {
        /// Steps are 1, 2 or 5 times a power of ten, and at least 0.1.
        static Scale upTo(double greatest, int firstPixel, int lastPixel) {
            double least = Math.max(0.1, greatest / MOST_STEPS);
            double power = Math.pow(10, Math.floor(Math.log10(least)));
            double step =
                    power
                            * IntStream.of(1, 2, 5)
                                    .filter(each -> each * power >= least)
                                    .findFirst()
                                    .orElse(10);
            return new Scale(step, (int) (greatest / step) + 1, firstPixel, lastPixel);
        }

        long pixel(double value) {
            return Math.round(firstPixel + value / (step * steps) * (lastPixel - firstPixel));
        }

        String label(int number) {
            return String.format(Locale.ROOT, step < 1 ? "%.1f" : "%.0f", number * step);
        }
    }
}
