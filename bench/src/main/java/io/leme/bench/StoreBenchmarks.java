package io.leme.bench;

import io.leme.bench.archive.ArchiveLagRun;
import io.leme.bench.cost.CostRun;
import io.leme.bench.cost.SerialCosts;
import io.leme.bench.cost.SerialRun;
import io.leme.bench.follow.FollowRun;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.ProcFiles;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Pace;
import io.leme.testbed.report.Spread;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The commands that start a store and measure one aspect of it.
record StoreBenchmarks(CommandLine line) implements BenchCommand {
    private static final int MEMBERS = 3;
    private static final int MAX_IN_FLIGHT = 1000;
    private static final int MAX_VALUE_BYTES = 1_500_000;
    private static final int ROUND_PUTS = 20_000;

    /// Reports counts, because they are reproducible on a noisy machine, where times are not. The
    /// times of the serial threads follow.
    int cost() throws IOException, InterruptedException {
        int puts = line.number("--puts");
        List<Integer> sizes = line.list("--value-sizes", Integer::valueOf);
        if (puts < 1 || sizes.stream().anyMatch(bytes -> bytes < 1 || bytes > MAX_VALUE_BYTES)) {
            throw new IllegalArgumentException(
                    "at least one put is required, with 1 to " + MAX_VALUE_BYTES + " bytes");
        }
        var plan =
                new SerialRun.Plan(
                        line.period("--warm-up"),
                        line.period("--duration"),
                        ROUND_PUTS,
                        javaOptions());
        if (ProcFiles.read("vmstat").isEmpty()) {
            throw new IOException("this benchmark requires the /proc file system of Linux");
        }
        try (var data = DataDirectory.create(tempDirectory())) {
            Path root = data.path();
            var columns =
                    CostRun.measure(
                            sizes, puts, plan.warmUp(), javaOptions(), root, System.err::println);
            System.out.println(machine());
            System.out.print(
                    TextTable.ofColumns(columns.stream().map(StoreBenchmarks::cells).toList()));
        }
        if (plan.duration().isPositive()) {
            try (var data = DataDirectory.create(tempDirectory())) {
                var loads = SerialRun.measure(plan, data.path(), System.err::println);
                System.out.println();
                System.out.print(
                        TextTable.ofColumns(loads.stream().map(SerialCosts::cells).toList()));
            }
        }
        return 0;
    }

    private static Map<String, String> cells(CostRun.Column column) {
        Map<String, String> cells = new LinkedHashMap<>(Map.of("for each put", column.heading()));
        column.figures().forEach((label, value) -> cells.put(label, Spread.format(value)));
        return cells;
    }

    int archive() throws IOException, InterruptedException {
        var pace = new Pace.OpenLoop(line.number("--rate"), MAX_IN_FLIGHT);
        var run = new ArchiveLagRun(MEMBERS, pace, line.number("--value-bytes"), phases());
        try (var data = DataDirectory.create(tempDirectory())) {
            Path root = data.path();
            String url = line.optional("--archive-url").orElse(root + "/archive");
            var result = run.measure(ServerProgram.leme(List.of()), url, root, System.err::println);
            System.out.printf(
                    Locale.ROOT,
                    "%s%n%,.0f puts/s of %,d bytes, %,d failed%s%n"
                            + "lag: p50 %,.0f ms, p99 %,.0f ms, longest %,.0f ms%n",
                    machine(),
                    result.puts().perSecond(),
                    run.valueBytes(),
                    result.puts().failures(),
                    result.puts().firstFailure().map(text -> ": " + text).orElse(""),
                    result.lagMillis(50),
                    result.lagMillis(99),
                    result.lagMillis(100));
            return result.puts().failures() == 0 ? 0 : 1;
        }
    }

    int follow() throws IOException, InterruptedException {
        var plan =
                new FollowRun.Plan(
                        ServerProgram.etcd("etcd", line.text("--etcd")),
                        ServerProgram.leme(javaOptions()),
                        line.number("--members", 1, 5),
                        line.period("--round-trip"),
                        new Pace.OpenLoop(line.number("--rate"), MAX_IN_FLIGHT),
                        line.number("--value-bytes", 1, MAX_VALUE_BYTES),
                        phases(),
                        line.number("--fill-mib", 0, 65_536),
                        line.period("--compaction-interval"),
                        line.count("--delete-keys"));
        String source = plan.source().title();
        if (!source.matches("etcd 3\\.[5-7]\\..*")) {
            line.problem("--etcd", "is not an etcd of version 3.5 to 3.7");
        }
        System.out.println(source + "; " + machine());
        try (var data = DataDirectory.create(tempDirectory())) {
            return FollowRun.run(plan, data.path(), System.out::println) ? 0 : 1;
        }
    }
}
