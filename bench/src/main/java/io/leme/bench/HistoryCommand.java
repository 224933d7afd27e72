package io.leme.bench;

import io.leme.bench.cluster.DataDirectory;
import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.history.HistoryDirectory;
import io.leme.bench.history.HistoryPlan;
import io.leme.bench.history.HistoryRun;
import io.leme.bench.history.WrittenHistory;
import io.leme.bench.report.Spread;
import io.leme.bench.report.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs `leme bench history`: the costs of a long history.
@Command(
        name = "history",
        description =
                "Writes a long history of pods for a `leme up`, and measures its size, lists at"
                        + " past moments beside the present list, and the log of one pod.",
        mixinStandardHelpOptions = true)
final class HistoryCommand implements Callable<Integer> {
    private static final double MEBIBYTE = 1 << 20;

    @Option(names = "--pods", description = "pods that exist at a time (${DEFAULT-VALUE})")
    private int pods = 5_000;

    @Option(
            names = "--changes",
            description = "revisions; a day at 100 a second by default (${DEFAULT-VALUE})")
    private long changes = 8_640_000;

    @Option(
            names = "--turnover",
            description = "percent of the changes that delete a pod (${DEFAULT-VALUE})")
    private int turnoverPercent = 2;

    @Option(names = "--rounds", description = "measurements of each request (${DEFAULT-VALUE})")
    private int rounds = 25;

    @Option(names = "--warm-up", description = "rounds before those (${DEFAULT-VALUE})")
    private int warmUpRounds = 25;

    @Option(names = "--java-opts", description = "more JVM options for the server")
    private String javaOptions = "";

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the server's data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "keep the data in DIR instead, and use the history that it has already")
    private @Nullable Path keep;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var plan = new HistoryPlan(pods, changes, turnoverPercent);
        var run = new HistoryRun(warmUpRounds, rounds);
        Path root = (keep != null ? keep : DataDirectory.create(directory)).toAbsolutePath();
        try {
            var data = new HistoryDirectory(root, ServerProgram.javaOptions(javaOptions));
            WrittenHistory history = data.prepare(plan, System.err::println);
            print(history, run.measure(data, history));
        } finally {
            if (keep == null) {
                DataDirectory.delete(root);
            }
        }
        return 0;
    }

    private void print(WrittenHistory history, HistoryRun.Costs costs) {
        System.out.printf(
                Locale.ROOT,
                "%s; %,d changes of %,d pods with a turnover of %d %%, written in %,d s%n",
                MachineDescription.describe(),
                changes,
                pods,
                turnoverPercent,
                history.writingSeconds());
        System.out.print(
                TextTable.layOut(
                        List.of(
                                List.of("", "median", "least", "greatest"),
                                row("list of the present, ms", costs.present()),
                                row("list at a past moment, ms", costs.past()),
                                row("log of one pod, ms", costs.log()))));
        System.out.print(
                TextTable.layOut(
                        List.of(
                                row(
                                        "past list / present list",
                                        costs.past().median() / costs.present().median()),
                                row("history, MB", history.historyBytes() / MEBIBYTE),
                                row("disk, MB", costs.diskBytes() / MEBIBYTE),
                                row("resident memory, MB", costs.residentBytes() / MEBIBYTE),
                                row(
                                        "live heap, MB",
                                        costs.heapBytes() < 0
                                                ? Double.NaN
                                                : costs.heapBytes() / MEBIBYTE))));
    }

    private static List<String> row(String name, Spread millis) {
        return List.of(
                name,
                Spread.format(millis.median()),
                Spread.format(millis.least()),
                Spread.format(millis.greatest()));
    }

    private static List<String> row(String name, double figure) {
        return List.of(name, Spread.format(figure));
    }
}
