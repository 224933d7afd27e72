package io.leme.bench;

import io.leme.bench.cluster.ProgramVersion;
import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.compare.Comparison;
import io.leme.bench.compare.ComparisonPlan;
import io.leme.bench.compare.Scenario;
import io.leme.bench.report.HtmlPage;
import io.leme.bench.report.JsonLines;
import io.leme.bench.report.Results;
import io.leme.bench.report.TextTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Runs `leme bench compare`: the same load on Leme, etcd and a no-op server, in turn.
@Command(
        name = "compare",
        description = {
            "Starts Leme, etcd and a server that does nothing (the ceiling) on this machine, drives"
                    + " each in turn with the same load, and writes tables and a page with plots.",
            "A scenario under the conditions of production, on three members, is"
                    + " KIND:ROUND_TRIP_MS:LOAD[:VALUE_BYTES]. Kinds: open (LOAD updates a second),"
                    + " closed (LOAD updates in flight), read (LOAD gets a second), rolling-restart"
                    + " (LOAD updates a second; alone it is rolling-restart:2:1000:3000).",
            "Any other is KIND:MEMBERS:IN_FLIGHT[:SIZE]; `all` stands for the whole table."
                    + " Kinds: put, put-open, txn, get, range, range-stream, count, watch,"
                    + " watch-in-turn, watchers, catch-up, stalled-watch, keep-alive, large,"
                    + " failover, move-leader, start, cold (the first minute of new processes)."
        },
        mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {
    private static final String PAGE = "index.html";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--scenarios",
            split = ",",
            defaultValue =
                    "open:2:100:3000,open:2:300:3000,open:2:1000:3000,open:2:300:300,"
                            + "open:2:300:30000,open:10:1000:3000,open:40:500:3000,rolling-restart,"
                            + "put:3:256,get:3:256,watch:3:8:100",
            description = "scenarios to run (default: ${DEFAULT-VALUE})")
    private List<String> scenarios = List.of();

    @Option(
            names = "--contenders",
            split = ",",
            defaultValue = "leme,etcd,ceiling",
            description =
                    "server programs; the first is compared with the others (${DEFAULT-VALUE})")
    private List<String> contenders = List.of();

    @Option(
            names = "--etcd",
            paramLabel = "NAME=PATH",
            description =
                    "another etcd binary, shown under that name; may be given more than"
                            + " once; etcd=PATH stands in for the one on the PATH")
    private Map<String, String> etcds = new LinkedHashMap<>();

    @Option(
            names = "--rounds",
            description = "measurements of each, interleaved (${DEFAULT-VALUE})")
    private int rounds = 3;

    @Option(
            names = "--warm-up",
            defaultValue = "200",
            description =
                    "seconds of load on each cluster before the first round; three JVMs on two"
                            + " processors compile for about that long (${DEFAULT-VALUE})")
    private double warmUpSeconds;

    @Option(
            names = "--warm-up-of",
            paramLabel = "NAME=SECONDS",
            split = ",",
            defaultValue = "etcd=20,ceiling=60",
            description =
                    "another warm-up time for one server program; etcd does not compile as it runs"
                            + " (${DEFAULT-VALUE})")
    private Map<String, Double> warmUpsOf = new LinkedHashMap<>();

    @Option(
            names = "--ramp",
            defaultValue = "2",
            description = "seconds of load before each measurement (${DEFAULT-VALUE})")
    private double rampSeconds;

    @Option(
            names = "--seconds",
            defaultValue = "5",
            description = "length of each measurement (${DEFAULT-VALUE})")
    private double seconds;

    @Option(
            names = "--rate",
            defaultValue = "0",
            description =
                    "arrivals per second of put-open, failover and move-leader; 0: the share of the"
                            + " slowest store's rate that put-open names, and 500"
                            + " (${DEFAULT-VALUE})")
    private double rate;

    @Option(
            names = "--java-opts",
            description = "JVM options for leme and the ceiling, as in '-Xmx512m'")
    private String javaOptions = "";

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the servers' data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    @Option(
            names = "--output",
            description =
                    "directory of results.txt, results.jsonl and index.html"
                            + " (${DEFAULT-VALUE})")
    private Path output = Path.of("leme-bench");

    @Override
    public Integer call() throws IOException, InterruptedException {
        ComparisonPlan plan =
                new ComparisonPlan(
                        rounds,
                        LoadOptions.seconds(warmUpSeconds),
                        warmUpsOf.entrySet().stream()
                                .collect(
                                        Collectors.toMap(
                                                Map.Entry::getKey,
                                                entry -> LoadOptions.seconds(entry.getValue()))),
                        LoadOptions.seconds(rampSeconds),
                        LoadOptions.seconds(seconds),
                        rate,
                        directory);
        List<ServerProgram> programs = contenders();
        List<Scenario> parsed = Scenario.parseAll(scenarios);
        Comparison comparison =
                new Comparison(programs, parsed, plan, System.err::println, this::write);
        Results results =
                comparison.run(MachineDescription.describe() + "; " + conditions(programs));
        System.out.print(text(results));
        System.out.println("Plots: " + output.resolve(PAGE).toAbsolutePath());
        return results.problems().isEmpty() ? 0 : 1;
    }

    private String conditions(List<ServerProgram> programs) {
        String servers =
                programs.stream()
                        .map(program -> program.name() + ProgramVersion.of(program.command()))
                        .collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                "%s; %d rounds of %.1f s, after warm-ups of %.1f s (%s) and ramps of %.1f s",
                servers,
                rounds,
                seconds,
                warmUpSeconds,
                warmUpsOf,
                rampSeconds);
    }

    private List<ServerProgram> contenders() {
        List<ServerProgram> programs = new ArrayList<>();
        List<String> options = ServerProgram.javaOptions(javaOptions);
        for (String name : contenders) {
            programs.add(
                    switch (name) {
                        case "leme" -> ServerProgram.leme(options);
                        case "ceiling" -> ServerProgram.ceiling(options);
                        case "etcd" -> ServerProgram.etcd(name, etcds.getOrDefault(name, "etcd"));
                        default -> etcd(name);
                    });
        }
        etcds.forEach((name, path) -> {
            if (!contenders.contains(name)) {
                programs.add(ServerProgram.etcd(name, path));
            }
        });
        return programs;
    }

    private ServerProgram etcd(String name) {
        String path = etcds.get(name);
        if (path == null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "contenders are leme, etcd, ceiling and those of --etcd NAME=PATH, not "
                            + name);
        }
        return ServerProgram.etcd(name, path);
    }

    /// Writes the results of all scenarios so far, so that hours of measurements are not lost when
    /// the last one is stopped.
    private void write(Results results) {
        try {
            Files.createDirectories(output);
            Files.writeString(output.resolve("results.txt"), text(results));
            Files.writeString(output.resolve("results.jsonl"), JsonLines.of(results));
            Files.writeString(output.resolve(PAGE), HtmlPage.of(results));
        } catch (IOException e) {
            throw new UncheckedIOException("the results cannot be written: " + e.getMessage(), e);
        }
    }

    private static String text(Results results) {
        return results.machine() + System.lineSeparator() + TextTable.of(results);
    }
}
