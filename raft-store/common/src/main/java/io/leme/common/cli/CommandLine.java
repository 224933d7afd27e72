package io.leme.common.cli;

import io.leme.common.syntax.GoBoolean;
import io.leme.common.syntax.GoDuration;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// A parsed command line. Flags are read by their canonical names.
///
/// Until [#check] is called, an invalid value is recorded as a problem and replaced by a
/// placeholder, so that a server can report all problems at once. After that, it throws a
/// [UsageException] immediately.
public final class CommandLine {
    private final ArgumentParser parsed;
    private final List<String> warnings = new ArrayList<>();
    private boolean checked;

    /// Executes a command line and returns the exit code.
    @FunctionalInterface
    public interface Action<E extends Exception> {
        int run(CommandLine line) throws E;
    }

    private CommandLine(ArgumentParser parsed) {
        this.parsed = parsed;
    }

    /// @param words those that follow the name of the command
    public static CommandLine parse(CommandSpec command, List<String> words) {
        return parse(command, words, _ -> Optional.empty());
    }

    /// @param undeclared finds further flags, such as those of etcd that have no effect
    public static CommandLine parse(
            CommandSpec command,
            List<String> words,
            Function<String, Optional<FlagSpec>> undeclared) {
        var parser = new ArgumentParser(command, words, undeclared);
        parser.parse();
        return new CommandLine(parser);
    }

    /// Runs a tool: expands `@FILE`, answers `--help` and `--version`, and reports usage errors.
    public static <E extends Exception> int run(
            CommandSpec command, List<String> words, Action<E> action) throws E {
        FlagSpec version = FlagSpec.parse("! -V --version  ", "");
        CommandLine line =
                parse(
                        command,
                        expandFiles(words, new HashSet<>()),
                        name -> Optional.of(version).filter(flag -> flag.names().contains(name)));
        Optional<String> answer = line.help("leme");
        if (answer.isPresent() || version.equals(line.parsed.flags.get("--version"))) {
            System.out.print(answer.orElseGet(CommandHelp::version));
            return 0;
        }
        try {
            return action.run(line.check());
        } catch (UsageException invalid) {
            System.err.println(invalid.report(line.name("leme")));
            return UsageException.EXIT_CODE;
        }
    }

    /// Replaces `@FILE` with the words in that file, which may have quotes and `#` comments. `@@`
    /// is a literal `@`, and a word that names no readable file is kept.
    private static List<String> expandFiles(List<String> words, Set<String> open) {
        List<String> expanded = new ArrayList<>();
        for (String word : words) {
            if (!word.startsWith("@") || word.startsWith("@@")) {
                expanded.add(word.replaceFirst("^@", ""));
            } else if (open.add(word)) {
                try {
                    expanded.addAll(expandFiles(wordsIn(Path.of(word.substring(1))), open));
                } catch (IOException _) {
                    expanded.add(word);
                }
                open.remove(word);
            }
        }
        return expanded;
    }

    private static List<String> wordsIn(Path file) throws IOException {
        var tokens = new StreamTokenizer(new StringReader(Files.readString(file)));
        tokens.resetSyntax();
        tokens.wordChars('!', 255);
        tokens.whitespaceChars(0, ' ');
        tokens.quoteChar('"');
        tokens.quoteChar('\'');
        tokens.commentChar('#');
        List<String> words = new ArrayList<>();
        while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
            words.add(tokens.sval);
        }
        return words;
    }

    /// The innermost command that the line names.
    public CommandSpec command() {
        return parsed.command;
    }

    /// The command for messages, such as `kubectl leme log`.
    public String name(String program) {
        return (program + " " + command().name()).strip();
    }

    boolean hasUnknownCommand() {
        return parsed.unknownCommand;
    }

    boolean asksForHelp() {
        return !hasUnknownCommand() && (isGiven("--help") || isGiven("--help-all"));
    }

    /// The help that was requested, if any. It takes precedence over invalid flags.
    public Optional<String> help(String program) {
        return asksForHelp()
                ? Optional.of(CommandHelp.text(program, command(), isGiven("--help-all")))
                : Optional.empty();
    }

    /// @throws UsageException with all problems so far
    public CommandLine check() {
        checked = true;
        if (!problems().isEmpty()) {
            throw new UsageException(problems().stream().distinct().toList());
        }
        return this;
    }

    public void problem(String text) {
        if (checked) {
            throw new UsageException(text);
        }
        problems().add(text);
    }

    /// Reports a problem as the flag, its value and `complaint`.
    public void problem(String flag, String complaint) {
        problem(nameOf(flag) + ": " + shown(text(flag)) + " " + complaint);
    }

    /// Quotes a value that begins or ends with a blank.
    private static String shown(String value) {
        return value.equals(value.strip()) ? value : "'" + value + "'";
    }

    /// The problems so far. Callers may add to it before [#check].
    public List<String> problems() {
        return parsed.problems;
    }

    /// Records a line for the log.
    public void warn(String text) {
        warnings.add(text);
    }

    public List<String> warnings() {
        return warnings;
    }

    /// Refuses each of `flags` without `needed`.
    public void need(String needed, String... flags) {
        for (String flag : flags) {
            if (isGiven(flag) && !isGiven(needed)) {
                problem(nameOf(flag) + " needs " + needed);
            }
        }
    }

    /// Refuses each of `others` together with `flag`.
    public void exclude(String flag, String... others) {
        for (String other : others) {
            if (isGiven(other) && isGiven(flag)) {
                problem(nameOf(flag) + " and " + nameOf(other) + " exclude each other");
            }
        }
    }

    public List<String> operands() {
        return List.copyOf(parsed.operands);
    }

    /// Whether the command has a flag with this canonical name.
    public boolean declares(String name) {
        FlagSpec flag = parsed.flags.get(name);
        return flag != null && flag.name().equals(name);
    }

    public FlagSpec flag(String name) {
        if (!declares(name)) {
            throw new IllegalStateException(name("leme") + " does not declare " + name);
        }
        return Objects.requireNonNull(parsed.flags.get(name));
    }

    /// The canonical names of the flags that were given.
    public List<String> given() {
        return List.copyOf(parsed.values.keySet());
    }

    public boolean isGiven(String flag) {
        return parsed.values.containsKey(flag(flag).name());
    }

    /// Lets a flag that was not given count as given with these values.
    public void assume(String flag, List<String> values) {
        parsed.values.putIfAbsent(flag(flag).name(), values);
    }

    /// Lets a flag count as not given.
    public void forget(String flag) {
        parsed.values.remove(flag);
    }

    /// The name of a flag as it was typed.
    public String nameOf(String flag) {
        return parsed.typedNames.getOrDefault(flag, flag);
    }

    /// All values of a repeated flag, or else the default if there is one.
    public List<String> all(String flag) {
        String standard = flag(flag).defaultValue();
        return parsed.values.getOrDefault(flag, standard.isEmpty() ? List.of() : List.of(standard));
    }

    /// The last value, the default, or an empty text.
    public String text(String flag) {
        List<String> values = all(flag);
        return values.isEmpty() ? "" : values.getLast();
    }

    /// The value, unless it is empty.
    public Optional<String> optional(String flag) {
        return Optional.of(text(flag)).filter(value -> !value.isEmpty());
    }

    /// The value if the flag is given, or else that of the variable with its name after `prefix`.
    public Optional<String> orVariable(
            String flag, String prefix, Map<String, String> environment) {
        String variable = environment.get(prefix + flag.substring(2).toUpperCase(Locale.ROOT));
        return Optional.ofNullable(isGiven(flag) ? text(flag) : variable)
                .filter(value -> !value.isEmpty());
    }

    public Optional<Path> path(String flag) {
        return optional(flag).map(Path::of);
    }

    /// All values, split at commas, without empty ones.
    public List<String> list(String flag) {
        return Stream.of(String.join(",", all(flag)).split(","))
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /// @param parser throws an [IllegalArgumentException] for an invalid value
    public <T> List<T> list(String flag, Function<String, T> parser) {
        return convert(
                flag,
                _ -> list(flag).stream().map(parser).toList(),
                "is not a valid list",
                List.of());
    }

    public boolean isOn(String flag) {
        return !all(flag).isEmpty()
                && convert(
                        flag,
                        text -> GoBoolean.parse(text.toLowerCase(Locale.ROOT)).orElseThrow(),
                        "is neither true nor false",
                        false);
    }

    public int number(String flag) {
        return convert(flag, Integer::valueOf, "is not a number", 0);
    }

    public int number(String flag, long min, long max) {
        int known = problems().size();
        int number = number(flag);
        if (problems().size() == known && (number < min || number > max)) {
            problem("%s must be from %d to %d".formatted(nameOf(flag), min, max));
        }
        return number;
    }

    /// A number that is not negative.
    public int count(String flag) {
        return notNegative(flag, number(flag), 0);
    }

    public long longNumber(String flag) {
        return convert(flag, Long::valueOf, "is not a number", 0L);
    }

    /// A number that is not negative and to which another can be added, if the flag is given.
    public OptionalLong optionalCount(String flag) {
        if (!isGiven(flag)) {
            return OptionalLong.empty();
        }
        long number = longNumber(flag);
        if (number < 0 || number > Long.MAX_VALUE / 2) {
            problem(flag, "is not a number from 0 to 2^62");
        }
        return OptionalLong.of(Math.max(0, number));
    }

    public double decimal(String flag) {
        return convert(flag, Double::valueOf, "is not a number", 0.0);
    }

    /// A duration in Go's syntax, such as `1m30s`.
    public Duration duration(String flag) {
        return convert(
                flag,
                text -> GoDuration.parse(text).orElseThrow(),
                "is not a duration",
                Duration.ZERO);
    }

    /// A duration that is not negative.
    public Duration period(String flag) {
        return notNegative(flag, duration(flag), Duration.ZERO);
    }

    /// A duration, or a number of seconds.
    public Duration seconds(String flag) {
        return convert(
                flag,
                text ->
                        GoDuration.parse(text)
                                .orElseGet(() ->
                                        Duration.ofNanos((long) (Double.parseDouble(text) * 1e9))),
                "is not a duration",
                Duration.ZERO);
    }

    /// The constant with the name of the value, in any case and with `-` for `_`.
    public <T extends Enum<T>> T choice(String flag, Class<T> type) {
        return constant(flag, text(flag), type);
    }

    public <T extends Enum<T>> List<T> choices(String flag, Class<T> type) {
        return list(flag, value -> constant(flag, value, type));
    }

    private <T extends Enum<T>> T constant(String flag, String value, Class<T> type) {
        try {
            return Enum.valueOf(type, value.toUpperCase(Locale.ROOT).replace('-', '_'));
        } catch (IllegalArgumentException _) {
            String names =
                    EnumSet.allOf(type).toString().toLowerCase(Locale.ROOT).replace('_', '-');
            problem(nameOf(flag) + ": " + shown(value) + " is not one of " + names);
            return type.getEnumConstants()[0];
        }
    }

    private <T> T convert(
            String flag, Function<String, T> parser, String complaint, T placeholder) {
        try {
            return parser.apply(text(flag));
        } catch (IllegalArgumentException | NoSuchElementException _) {
            problem(flag, complaint);
            return placeholder;
        }
    }

    private <T extends Comparable<T>> T notNegative(String flag, T value, T zero) {
        if (value.compareTo(zero) >= 0) {
            return value;
        }
        problem(nameOf(flag) + " can not be negative");
        return zero;
    }
}
