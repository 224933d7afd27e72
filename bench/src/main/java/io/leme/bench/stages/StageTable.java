package io.leme.bench.stages;

import io.leme.testbed.report.Spread;
import io.leme.testbed.report.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Formats the results of the stages as text.
public final class StageTable {
    private StageTable() {}

    public static String of(StageResults results) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("stage", "for a write of 3 KB", "time, us", "allocated, B"));
        results.costs()
                .forEach((stage, cost) ->
                        rows.add(
                                List.of(
                                        stage.toString(),
                                        stage.description(),
                                        time(cost),
                                        bytes(cost))));
        return "%s%n%s".formatted(results.machine(), TextTable.layOut(rows));
    }

    /// Formats each stage's time and allocation in `baseline`, and their change in `results`.
    public static String ofChanges(StageResults baseline, StageResults results) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("stage", "baseline, us", "change", "baseline, B", "change"));
        results.costs()
                .forEach((stage, cost) ->
                        rows.add(changes(stage, baseline.costs().get(stage), cost)));
        return "%nbaseline: %s%n%s".formatted(baseline.machine(), TextTable.layOut(rows));
    }

    private static List<String> changes(
            PathStage stage, @Nullable StageCost before, StageCost now) {
        if (before == null) {
            return List.of(stage.toString(), "-", "-", "-", "-");
        }
        long percent = Math.round(100 * (now.micros() / before.micros() - 1));
        return List.of(
                stage.toString(),
                time(before),
                String.format(
                        Locale.ROOT,
                        "%+d%%%s",
                        percent,
                        now.overlaps(before) ? " (within error)" : ""),
                bytes(before),
                String.format(
                        Locale.ROOT,
                        "%+,d B",
                        Math.round(now.allocatedBytes() - before.allocatedBytes())));
    }

    private static String time(StageCost cost) {
        return Spread.format(cost.micros()) + " +- " + Spread.format(cost.errorMicros());
    }

    private static String bytes(StageCost cost) {
        return String.format(Locale.ROOT, "%,.0f", cost.allocatedBytes());
    }
}
