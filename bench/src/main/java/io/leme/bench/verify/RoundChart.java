package io.leme.bench.verify;

import io.leme.bench.verify.LatencySeries.Slot;
import io.leme.bench.verify.RoundReport.FaultSpan;
import io.leme.testbed.report.Svg;
import java.util.List;
import java.util.NavigableMap;

/// Draws a round over time: a row for each kind of fault, then throughput and latency, with a line
/// at the first violation.
final class RoundChart {
    private static final int LEFT = 150;
    private static final int WIDTH = 740;
    private static final int ROW = 15;
    private static final int PANEL = 70;
    private static final int GAP = 14;

    /// The latency axis is logarithmic, from 1 ms to 10 s.
    private static final int DECADES = 4;

    private final RoundReport round;
    private final NavigableMap<Long, Slot> slots;
    private final List<String> kinds;
    private final double seconds;
    private final Svg svg = new Svg();

    RoundChart(RoundReport round) {
        this.round = round;
        this.slots = round.operations().slots();
        this.kinds = round.faults().stream().map(FaultSpan::kind).distinct().sorted().toList();
        double last = secondsOf(slots.isEmpty() ? 1 : slots.lastKey() + 1);
        var ends = round.faults().stream().mapToDouble(its -> round.secondsAt(its.toNanos()));
        this.seconds = ends.reduce(last, Math::max);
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
            svg.line("line l1", at, 0, at, latencyBase);
        }
        return svg.image(LEFT + WIDTH + GAP, latencyBase + 20, "faults and operations");
    }

    private void drawTimeAxis(int bottom) {
        int step = 5 * (int) Math.ceil(seconds / 60);
        for (int at = 0; at <= seconds; at += step) {
            svg.line("grid", x(at), 0, x(at), bottom);
            svg.text("tick", x(at), bottom + 15, at + " s");
        }
    }

    private void drawFaults() {
        kinds.forEach(kind -> label(kind, (kinds.indexOf(kind) + 1) * ROW - 4));
        for (FaultSpan fault : round.faults()) {
            double from = x(round.secondsAt(fault.fromNanos()));
            double width = Math.max(2, x(round.secondsAt(fault.toNanos())) - from);
            int y = kinds.indexOf(fault.kind()) * ROW + 2;
            svg.bar("c2", from, y, width, ROW - 4, fault.target());
        }
    }

    private void drawThroughput(int base) {
        long most = slots.values().stream().mapToLong(Slot::total).max().orElse(1);
        label(most + " operations", base - PANEL + 10);
        label("0", base);
        slots.forEach((number, slot) -> {
            bar("c1", number, base, (double) slot.total() / most);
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
        double height = share * PANEL;
        svg.bar(style, x(secondsOf(slot)), base - height, x(secondsOf(1)) - LEFT, height, "");
    }

    private void label(String text, int y) {
        svg.text("scale", LEFT - 8, y, text);
    }

    private double x(double atSeconds) {
        return LEFT + Math.clamp(atSeconds / seconds, 0, 1) * WIDTH;
    }

    private static double secondsOf(long slot) {
        return slot * LatencySeries.SLOT_NANOS / 1e9;
    }
}
