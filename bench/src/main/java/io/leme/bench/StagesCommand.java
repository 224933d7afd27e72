package io.leme.bench;

import io.leme.bench.run.BenchCommand;
import io.leme.bench.stages.PathStage;
import io.leme.bench.stages.StageResults;
import io.leme.bench.stages.StageResults.StageCost;
import io.leme.bench.stages.StageRunner;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// `leme bench stages`. It checks its flags and files before it measures anything.
record StagesCommand(CommandLine line) implements BenchCommand {
    private static final Duration MIN_DURATION = Duration.ofMillis(100);
    private static final Duration MAX_DURATION = Duration.ofMinutes(10);

    int run() throws IOException, InterruptedException {
        List<PathStage> named = line.choices("--stages", PathStage.class);
        Set<PathStage> stages =
                named.isEmpty() ? EnumSet.allOf(PathStage.class) : EnumSet.copyOf(named);
        if (!System.getProperty("os.name").equals("Linux")
                && stages.removeIf(PathStage::isPartOfKeyPut)) {
            System.err.println(
                    "Left out: the stages that measure processor time, which need Linux");
        }
        Duration warmUp = length("--warm-up", Duration.ZERO);
        Duration duration = length("--duration", MIN_DURATION);
        Optional<StageResults> baseline = line.path("--baseline").flatMap(this::baseline);
        Path logs = logDirectory();

        StageResults results;
        try (var data = DataDirectory.create(tempDirectory())) {
            results = measure(stages, new StageRunner(warmUp, duration, data.path(), logs));
        }
        String text = results.table() + baseline.map(results::changesSince).orElse("");
        System.out.print(text);
        write("stages.txt", text);
        write("stages.json", results.json());
        System.err.println(
                "To compare a later run with this one, add --baseline "
                        + outputDirectory().resolve("stages.json"));
        return 0;
    }

    private StageResults measure(Set<PathStage> stages, StageRunner runner)
            throws IOException, InterruptedException {
        Map<PathStage, StageCost> costs = new EnumMap<>(PathStage.class);
        try {
            for (PathStage stage : stages) {
                if (!costs.containsKey(stage)) {
                    System.err.printf(
                            "JMH %d/%d, %s: %s%n",
                            costs.size() + 1, stages.size(), stage, stage.description());
                    costs.putAll(runner.measure(stage));
                    costs.keySet().retainAll(stages);
                }
            }
        } catch (InterruptedException stopped) {
            killDescendants(ProcessHandle.current());
            throw stopped;
        }
        return new StageResults(machine(), costs);
    }

    /// Kills JMH's JVM and its machines, because they would write to the data directory during its
    /// deletion. Children go before their parents, so that a parent collects their exit status.
    static void killDescendants(ProcessHandle parent) {
        for (ProcessHandle child : parent.children().toList()) {
            killDescendants(child);
            child.destroyForcibly();
            var _ = child.onExit().join();
        }
    }

    private Duration length(String flag, Duration least) {
        Duration length = line.seconds(flag);
        if (length.compareTo(least) < 0 || length.compareTo(MAX_DURATION) > 0) {
            line.problem(
                    flag,
                    "is not between %dms and %dm"
                            .formatted(least.toMillis(), MAX_DURATION.toMinutes()));
        }
        return length;
    }

    private Optional<StageResults> baseline(Path path) {
        try {
            return Optional.of(
                    StageResults.read(
                            Files.isDirectory(path) ? path.resolve("stages.json") : path));
        } catch (IOException _) {
            line.problem(
                    "--baseline", "is neither a readable file nor a directory with stages.json");
        } catch (IllegalArgumentException invalid) {
            line.problem(
                    "--baseline",
                    "is not the stages.json of an earlier run: " + invalid.getMessage());
        }
        return Optional.empty();
    }

    private Path logDirectory() {
        Path logs = outputDirectory().resolve("jmh");
        try {
            Files.createDirectories(logs);
            Files.delete(Files.createTempFile(outputDirectory(), "probe", ""));
        } catch (IOException _) {
            line.problem("--output-dir", "is not a directory that can be written");
        }
        return logs;
    }
}
