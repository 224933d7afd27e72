package io.leme.store.config.flag;

import io.leme.common.syntax.ArgumentReader;
import io.leme.common.syntax.ArgumentReader.Argument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The values of flags from the command line, the environment and the configuration file, before
/// they are parsed, and the problems and warnings that were found in them.
public final class FlagSet {
    private static final Pattern FLAG = Pattern.compile("--([a-z0-9-]+)");

    private final Map<Flag, String> values = new EnumMap<>(Flag.class);
    private final Map<IgnoredFlag, String> ignored = new EnumMap<>(IgnoredFlag.class);
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();

    /// The file and the line of each flag that the configuration file sets.
    private final Map<String, String> places = new HashMap<>();

    private final StringJoiner gates = new StringJoiner(",");
    private boolean help;
    private boolean version;

    private FlagSet() {}

    /// Reads all sources.
    public static FlagSet read(List<String> arguments, Map<String, String> environment) {
        FlagSet line = new FlagSet();
        line.readEnvironment(environment);
        line.readArguments(arguments);
        line.given(Flag.CONFIG_FILE).ifPresent(file -> line.readFile(Path.of(file)));
        line.ignored.forEach((flag, value) -> flag.warning(value).ifPresent(line::warn));
        return line;
    }

    public boolean help() {
        return help;
    }

    public boolean version() {
        return version;
    }

    /// Lines for the log.
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /// The reasons why the member cannot start.
    public List<String> problems() {
        return List.copyOf(problems);
    }

    void warn(String text) {
        warnings.add(text);
    }

    /// Adds the file and the line of the first flag in the text that the configuration file sets.
    void problem(String text) {
        Optional<String> place =
                FLAG.matcher(text)
                        .results()
                        .map(flag -> places.get(flag.group(1)))
                        .filter(Objects::nonNull)
                        .findFirst();
        problems.add(text + place.map(each -> " (" + each + ")").orElse(""));
    }

    /// The value of a flag, or its default.
    String value(Flag flag) {
        return values.getOrDefault(flag, flag.defaultValue());
    }

    /// The value of a flag, if it was set and is not blank.
    Optional<String> given(Flag flag) {
        return Optional.ofNullable(values.get(flag)).filter(value -> !value.isBlank());
    }

    /// Returns false if there is no flag of this name.
    private boolean set(String name, String value) {
        Flag.of(name).ifPresent(flag -> values.put(flag, value));
        IgnoredFlag.of(name).ifPresent(flag -> ignored.put(flag, value));
        return isKnown(name);
    }

    private static boolean isKnown(String name) {
        return Flag.of(name).isPresent() || IgnoredFlag.of(name).isPresent();
    }

    /// Reads the environment. Unknown variables cause a warning and no error, as in etcd, because
    /// orchestrators set variables such as `ETCD_SERVICE_HOST` for every process. Empty variables
    /// are ignored.
    private void readEnvironment(Map<String, String> environment) {
        new TreeMap<>(environment)
                .forEach((variable, value) -> {
                    Optional<String> name = Flag.nameOf(variable);
                    if (name.isPresent() && !value.isEmpty() && !set(name.get(), value)) {
                        warn("unrecognized environment variable " + variable);
                    }
                });
    }

    /// A configuration file replaces all other sources, and may have unknown names, as in etcd.
    private void readFile(Path file) {
        if (values.size() + ignored.size() > 1) {
            warn("--config-file: settings come from " + file + ", not from other flags");
        }
        values.clear();
        ignored.clear();
        List<String> unknown = new ArrayList<>();
        for (ConfigFile.Setting setting : ConfigFile.read(file, this::problem)) {
            places.put(setting.flag(), setting.place());
            boolean known =
                    setting.value()
                            .map(value -> set(setting.flag(), value))
                            .orElseGet(() -> isKnown(setting.flag()));
            if (!known) {
                unknown.add(setting.name());
            }
        }
        if (!unknown.isEmpty()) {
            warn(
                    "--config-file: unknown settings in %s have no effect: %s"
                            .formatted(file, String.join(", ", unknown)));
        }
    }

    private void readArguments(List<String> arguments) {
        var reader = new ArgumentReader(arguments);
        while (reader.hasNext()) {
            Argument argument = reader.next();
            if (!argument.word().startsWith("-")) {
                problem("'" + argument.word() + "' is not a valid flag");
            } else if (!argument.word().equals("--")) {
                readFlag(argument, reader);
            }
        }
    }

    private void readFlag(Argument flag, ArgumentReader reader) {
        String name = flag.name().substring(flag.name().startsWith("--") ? 2 : 1);
        if (name.equals("h") || name.equals("help")) {
            help = true;
        } else if (name.equals("version")) {
            version = flag.attached().flatMap(GoSyntax::bool).orElse(true);
        } else if (isKnown(name)) {
            reader.value(flag, isSwitch(name))
                    .ifPresentOrElse(
                            value -> set(name, withEarlierGates(name, value)),
                            () -> problem("--" + name + " needs a value"));
        } else {
            problem("unknown flag --" + name);
            reader.skipValue(flag);
        }
    }

    /// Several `--feature-gates` add up, as in etcd.
    private String withEarlierGates(String name, String value) {
        return name.equals(Flag.FEATURE_GATES.spelling()) ? gates.add(value).toString() : value;
    }

    private static boolean isSwitch(String name) {
        return Flag.of(name).filter(Flag::isSwitch).isPresent()
                || IgnoredFlag.of(name).filter(IgnoredFlag::isSwitch).isPresent();
    }
}
