package io.leme.bench.verify;

import io.leme.bench.report.HtmlPage;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;

/// Draws a round over time: a row for each kind of fault, then throughput and latency, with a line
/// at the first violation.
final class TimelineChart {
    private static final int LEFT = 150;
    private static final int WIDTH = 740;
    private static final int ROW = 15;
    private static final int PANEL = 70;
    private static final int GAP = 14;

    /// The latency axis is logarithmic, from 1 ms to 10 s.
    private static final int DECADES = 4;

    private final RoundReport round;
    private final NavigableMap<Long, LatencyTimeline.Slot> slots;
    private final List<String> kinds;
    private final double seconds;
    private final StringBuilder svg = new StringBuilder();

    TimelineChart(RoundReport round) {
        this.round = round;
        this.slots = round.operations().slots();
        this.kinds = round.faults().stream().map(FaultSpan::kind).distinct().sorted().toList();
        this.seconds =
                Math.max(
                        secondsOf(slots.isEmpty() ? 1 : slots.lastKey() + 1),
                        round.faults().stream()
                                .mapToDouble(fault -> round.secondsAt(fault.toNanos()))
                                .max()
                                .orElse(0));
    }

    String svg() {
        int throughputBase = kinds.size() * ROW + GAP + PANEL;
        int latencyBase = throughputBase + GAP + PANEL;
        drawTimeAxis(latencyBase);
        drawFaults();
        drawThroughput(throughputBase);
        drawLatency(latencyBase);
        if (!round.violations().isEmpty()) {
            double at = x(round.secondsAt(round.violations().getFirst().nanos()));
            draw("<path class='line l1' d='M%.1f 0V%d'/>", at, latencyBase);
        }
        return "<svg viewBox='0 0 %d %d' role='img'>%s</svg>"
                .formatted(LEFT + WIDTH + GAP, latencyBase + 20, svg);
    }

    private void drawTimeAxis(int bottom) {
        int step = 5 * (int) Math.ceil(seconds / 60);
        for (int at = 0; at <= seconds; at += step) {
            draw("<path class='grid' d='M%.1f 0V%d'/>", x(at), bottom);
            draw("<text class='tick' x='%.1f' y='%d'>%d s</text>", x(at), bottom + 15, at);
        }
    }

    private void drawFaults() {
        kinds.forEach(kind -> label(kind, (kinds.indexOf(kind) + 1) * ROW - 4));
        for (FaultSpan fault : round.faults()) {
            double from = x(round.secondsAt(fault.fromNanos()));
            draw(
                    "<rect class='c2' x='%.1f' y='%d' width='%.1f' height='%d' opacity='.8'>"
                            + "<title>%s</title></rect>",
                    from,
                    kinds.indexOf(fault.kind()) * ROW + 2,
                    Math.max(2, x(round.secondsAt(fault.toNanos())) - from),
                    ROW - 4,
                    HtmlPage.escape(fault.target()));
        }
    }

    private void drawThroughput(int base) {
        long most =
                slots.values().stream()
                        .mapToLong(slot -> slot.answered() + slot.failed())
                        .max()
                        .orElse(1);
        label(most + " operations", base - PANEL + 10);
        label("0", base);
        slots.forEach((number, slot) -> {
            bar("c1", number, base, (double) (slot.answered() + slot.failed()) / most);
            bar("c0", number, base, (double) slot.answered() / most);
        });
    }

    private void drawLatency(int base) {
        label("latency 10 s", base - PANEL + 10);
        label("100 ms", base - PANEL / 2 + 4);
        label("1 ms", base);
        slots.forEach((number, slot) -> {
            bar("c3", number, base, logarithmic(slot.longestNanos()));
            bar("c0", number, base, logarithmic(slot.totalNanos() / Math.max(1, slot.answered())));
        });
    }

    private static double logarithmic(long nanos) {
        return Math.clamp(Math.log10(Math.max(1, nanos / 1e6)) / DECADES, 0, 1);
    }

    private void bar(String style, long slot, int base, double share) {
        draw(
                "<rect class='%s' x='%.1f' y='%.1f' width='%.1f' height='%.1f'/>",
                style,
                x(secondsOf(slot)),
                base - share * PANEL,
                x(secondsOf(1)) - LEFT,
                share * PANEL);
    }

    private void label(String text, int y) {
        draw("<text class='scale' x='%d' y='%d'>%s</text>", LEFT - 8, y, HtmlPage.escape(text));
    }

    private double x(double atSeconds) {
        return LEFT + Math.clamp(atSeconds / seconds, 0, 1) * WIDTH;
    }

    private static double secondsOf(long slot) {
        return slot * LatencyTimeline.SLOT_NANOS / 1e9;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void draw(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }
}
