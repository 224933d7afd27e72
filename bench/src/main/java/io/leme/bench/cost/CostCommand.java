package io.leme.bench.cost;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.ProcFiles;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// `leme bench cost`. It reports counts, because they are reproducible on a noisy machine, where
/// times are not. The times of the serial threads follow.
public record CostCommand(CommandLine line) implements BenchCommand {
    private static final int ROUND_PUTS = 20_000;

    public int run() throws IOException, InterruptedException {
        int puts = line.number("--puts");
        List<Integer> sizes = line.list("--value-sizes", Integer::valueOf);
        if (puts < 1 || sizes.stream().anyMatch(bytes -> bytes < 1 || bytes > MAX_VALUE_BYTES)) {
            throw new IllegalArgumentException(
                    "at least one put is required, with 1 to " + MAX_VALUE_BYTES + " bytes");
        }
        Duration warmUp = line.period("--warm-up");
        Duration duration = line.period("--duration");
        if (ProcFiles.read("vmstat").isEmpty()) {
            throw new IOException("this benchmark requires the /proc file system of Linux");
        }
        var counts = CostRun.measure(sizes, puts, warmUp, javaOptions(), tempDirectory());
        System.out.printf("%s%n%s", machine(), TextTable.ofColumns(counts));
        if (duration.isPositive()) {
            var phases = new Phases(warmUp, duration);
            var times = SerialRun.measure(phases, ROUND_PUTS, javaOptions(), tempDirectory());
            System.out.printf("%n%s", TextTable.ofColumns(times));
        }
        return 0;
    }
}
