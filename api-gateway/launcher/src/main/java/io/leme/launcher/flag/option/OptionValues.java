package io.leme.launcher.flag.option;

import io.leme.common.syntax.ArgumentReader;
import io.leme.common.syntax.ArgumentReader.Argument;
import io.leme.common.syntax.GoBoolean;
import io.leme.common.syntax.GoDuration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The options of a command line. Collects all problems instead of stopping at the first.
///
/// It does not use picocli, as other commands do, because that needs a tenth of the processor time
/// in which `leme up` starts: it reads annotations by reflection, and its classes are too old for
/// the JVM's AOT cache.
public final class OptionValues {
    private final Map<String, Given> given = new TreeMap<>();
    private final List<String> problems;
    private boolean help;

    /// @param typedName by which the option was named last
    private record Given(String typedName, List<String> values) {}

    private OptionValues(List<String> problems) {
        this.problems = problems;
    }

    /// @param problems receives the problems found
    public static OptionValues parse(
            List<Option> known, List<String> arguments, List<String> problems) {
        return parse(known, _ -> Optional.empty(), arguments, problems);
    }

    /// @param others finds options that are not among the known ones
    /// @param problems receives the problems found
    public static OptionValues parse(
            List<Option> known,
            Function<String, Optional<Option>> others,
            List<String> arguments,
            List<String> problems) {
        var parsed = new OptionValues(problems);
        var reader = new ArgumentReader(arguments);
        while (reader.hasNext()) {
            Argument argument = reader.next();
            if (argument.word().equals("-h") || argument.word().equals("--help")) {
                parsed.help = true;
                continue;
            }
            known.stream()
                    .filter(option -> option.isNamed(argument.name()))
                    .findFirst()
                    .or(() -> others.apply(argument.name()))
                    .ifPresentOrElse(
                            option -> parsed.read(option, argument, reader),
                            () -> problems.add("unknown option or word: " + argument.word()));
        }
        return parsed;
    }

    private void read(Option option, Argument argument, ArgumentReader reader) {
        reader.value(argument, option.isSwitch())
                .ifPresentOrElse(
                        value -> add(option, argument.name(), value),
                        () -> problems.add(argument.name() + " needs a value"));
    }

    private void add(Option option, String typedName, String value) {
        List<String> values = new ArrayList<>(isGiven(option) ? all(option) : List.of());
        values.add(value);
        given.put(option.name(), new Given(typedName, values));
    }

    /// Whether the help text was requested.
    public boolean isHelp() {
        return help;
    }

    public boolean isGiven(Option option) {
        return given.containsKey(option.name());
    }

    /// The name of an option for messages: as it was typed.
    public String nameOf(Option option) {
        Given typed = given.get(option.name());
        return typed == null ? option.name() : typed.typedName();
    }

    /// The last value, or the default.
    public String text(Option option) {
        return all(option).getLast();
    }

    /// Empty if the option was not given.
    public Optional<Path> path(Option option) {
        return Optional.of(text(option)).filter(value -> !value.isEmpty()).map(Path::of);
    }

    public int number(Option option) {
        try {
            return Integer.parseInt(text(option));
        } catch (NumberFormatException e) {
            problems.add(nameOf(option) + ": " + text(option) + " is not a number");
            return 0;
        }
    }

    /// A duration as Go writes it, such as `1m30s`.
    public Duration duration(Option option) {
        Optional<Duration> duration = GoDuration.parse(text(option));
        if (duration.isEmpty()) {
            problems.add(nameOf(option) + ": " + text(option) + " is not a duration");
        }
        return duration.orElse(Duration.ZERO);
    }

    /// A number that is not negative.
    public int count(Option option) {
        int number = number(option);
        if (number < 0) {
            problems.add(nameOf(option) + " can not be negative");
        }
        return Math.max(0, number);
    }

    /// A duration that is not negative.
    public Duration period(Option option) {
        Duration duration = duration(option);
        if (duration.isNegative()) {
            problems.add(nameOf(option) + " can not be negative");
        }
        return duration.isNegative() ? Duration.ZERO : duration;
    }

    /// The value of a switch in one of the spellings that Go takes.
    public boolean isOn(Option option) {
        Optional<Boolean> value = GoBoolean.parse(text(option));
        if (value.isEmpty()) {
            problems.add(nameOf(option) + ": " + text(option) + " is neither true nor false");
        }
        return value.orElse(false);
    }

    /// All values, each split at its commas.
    public List<String> list(Option option) {
        return all(option).stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /// All values of an option that may be repeated, in their order.
    public List<String> all(Option option) {
        Given typed = given.get(option.name());
        return typed == null ? List.of(option.defaultValue()) : typed.values();
    }
}
