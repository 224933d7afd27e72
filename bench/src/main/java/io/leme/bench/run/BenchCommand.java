package io.leme.bench.run;

import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.ProcFiles;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Base of the commands: reads the flags that they share, and writes their results.
public interface BenchCommand {
    int MAX_VALUE_BYTES = 1_500_000;

    CommandLine line();

    default List<String> javaOptions() {
        return Stream.of(line().text("--java-opts").split(" "))
                .filter(word -> !word.isBlank())
                .toList();
    }

    default Path tempDirectory() {
        return line().path("--temp-dir").orElse(Path.of(System.getProperty("java.io.tmpdir")));
    }

    default Path outputDirectory() {
        return Path.of(line().text("--output-dir"));
    }

    default Phases phases() {
        return new Phases(line().seconds("--warm-up"), line().seconds("--duration"));
    }

    /// Refuses values that are well-formed but can't be used. Unlike a usage error, that ends the
    /// command with exit code 1.
    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /// Refuses a number or a duration that is not above 0.
    default void requirePositive(String... flags) {
        Stream.of(flags).forEach(flag -> require(seconds(flag) > 0, flag + " must be above 0"));
    }

    default void requireNotNegative(String... flags) {
        Stream.of(flags).forEach(flag -> require(seconds(flag) >= 0, flag + " must be at least 0"));
    }

    default int requireBetween(String flag, int min, int max) {
        int number = line().number(flag);
        require(number >= min && number <= max, flag + " must be from " + min + " to " + max);
        return number;
    }

    default double seconds(String flag) {
        return line().seconds(flag).toNanos() / 1e9;
    }

    /// The constants that `--scenarios` names, in the order of their declaration.
    ///
    /// @param inAll whether the name `all` includes a scenario
    default <T extends Enum<T>> List<T> scenarios(Class<T> type, Predicate<T> inAll) {
        List<String> names = line().list("--scenarios");
        List<String> known = EnumSet.allOf(type).stream().map(Enum::toString).toList();
        require(
                names.stream().allMatch(name -> name.equals("all") || known.contains(name)),
                "--scenarios: %s may name only %s and all"
                        .formatted(String.join(",", names), known));
        Predicate<T> all = inAll.and(_ -> names.contains("all"));
        return EnumSet.allOf(type).stream()
                .filter(all.or(one -> names.contains(one.toString())))
                .toList();
    }

    /// Replaces each `{--flag}` in a text with its number, or with its duration in seconds.
    default String describe(String text) {
        var numbers = NumberFormat.getInstance(Locale.ROOT);
        Matcher flags = Pattern.compile("\\{(--[a-z-]+)}").matcher(text);
        return flags.replaceAll(flag -> numbers.format(seconds(flag.group(1))));
    }

    /// Prints the steps of a run, and returns the exit status: 1 if a step or a request has failed.
    default int print(Results steps) {
        System.out.printf("%s%n%s", steps.machine(), TextTable.byFigure(steps));
        boolean failed =
                steps.samples().stream().anyMatch(step -> step.measurement().failures() > 0);
        return failed || !steps.problems().isEmpty() ? 1 : 0;
    }

    /// Writes a file of the output directory.
    default void write(String file, CharSequence text) {
        try {
            Files.writeString(Files.createDirectories(outputDirectory()).resolve(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the results: " + e.getMessage(), e);
        }
    }

    /// Describes the machine and the JVM in one line, for the heading of the results.
    default String machine() {
        return "%d processors (%s), %s %s %s, Java %s, %s"
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        ProcFiles.field(ProcFiles.read("cpuinfo"), "model name")
                                .orElse("model unknown"),
                        System.getProperty("os.name"),
                        System.getProperty("os.version"),
                        System.getProperty("os.arch"),
                        Runtime.version(),
                        LocalDate.now(ZoneId.systemDefault()));
    }
}
