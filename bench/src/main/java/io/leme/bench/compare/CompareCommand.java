package io.leme.bench.compare;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.report.HtmlPage;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.TextTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs `leme bench compare`: the same load on Leme, etcd and a no-op server, in turn.
public record CompareCommand(CommandLine line) implements BenchCommand {
    private static final String PAGE = "index.html";

    public int run() throws InterruptedException {
        List<ServerProgram> programs = contenders();
        var scenarios =
                Scenario.parseAll(
                        line.isGiven("--scenarios") ? line.list("--scenarios") : Scenario.COMMON);
        var collector = new ResultCollector(System.err::println);
        String machine = machine() + "; " + conditions(programs);
        Map<String, String> legend = new HashMap<>();
        programs.forEach(each ->
                legend.put(
                        each.name(),
                        each.kind() == ServerProgram.Kind.GATEWAY ? "Leme" : each.title()));
        new Comparison(line, programs, collector)
                .run(scenarios, () -> save(collector.results(machine), legend));
        Results results = collector.results(machine);
        System.out.print(text(results));
        System.out.println("Plots: " + outputDirectory().resolve(PAGE).toAbsolutePath());
        return results.problems().isEmpty() ? 0 : 1;
    }

    private String conditions(List<ServerProgram> programs) {
        return String.format(
                Locale.ROOT,
                "%s; %d rounds of %.1f s, after warm-ups of %.1f s (%s) and ramps of %.1f s%s",
                programs.stream().map(ServerProgram::title).collect(Collectors.joining(", ")),
                line.number("--rounds"),
                seconds("--duration"),
                seconds("--warm-up"),
                String.join(", ", line.list("--warm-up-of")),
                seconds("--ramp"),
                line.isOn("--tls") || line.list("--contenders").contains("gateway")
                        ? "; stores with TLS"
                        : "");
    }

    private List<ServerProgram> contenders() {
        Map<String, String> etcds = byName(line, "--etcd", line.all("--etcd"), path -> path);
        List<String> names = new ArrayList<>(line.list("--contenders"));
        names.addAll(etcds.keySet().stream().filter(name -> !names.contains(name)).toList());
        etcds.putIfAbsent("etcd", "etcd");
        return names.stream().map(name -> program(name, etcds.get(name))).toList();
    }

    private ServerProgram program(String name, @Nullable String etcd) {
        return switch (name) {
            case "leme" -> ServerProgram.leme(javaOptions());
            case "gateway" -> ServerProgram.gateway(javaOptions());
            case "ceiling" -> ServerProgram.ceiling(javaOptions());
            default -> {
                if (etcd == null) {
                    throw new UsageException(
                            "a contender is leme, gateway, etcd, ceiling or one of --etcd, not "
                                    + name);
                }
                yield ServerProgram.etcd(name, etcd);
            }
        };
    }

    /// Parses entries of the form `NAME=VALUE`.
    static <T> Map<String, T> byName(
            CommandLine line, String flag, List<String> entries, Function<String, T> parser) {
        Map<String, T> values = new LinkedHashMap<>();
        for (String entry : entries) {
            String[] parts = entry.split("=", 2);
            try {
                values.put(parts[0], parser.apply(parts[1]));
            } catch (IndexOutOfBoundsException | NumberFormatException _) {
                line.problem(flag + " takes " + line.flag(flag).valueName() + ", not " + entry);
            }
        }
        return values;
    }

    /// Runs after each scenario, so that an interrupted run does not lose hours of measurements.
    private void save(Results results, Map<String, String> legend) {
        write("results.txt", text(results));
        write("results.jsonl", results.jsonLines());
        write(PAGE, HtmlPage.of(results));
        new LatencyPlot(results).svg(legend).ifPresent(svg -> write("latency.svg", svg));
    }

    private static String text(Results results) {
        return results.machine() + System.lineSeparator() + TextTable.of(results);
    }
}
