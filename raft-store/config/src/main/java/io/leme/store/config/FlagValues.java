package io.leme.store.config;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.FlagSpec;
import io.leme.common.cli.StoreCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The values of flags from the command line, the environment and the configuration file. An
/// invalid value is recorded as a problem and replaced by the default, so that all problems are
/// found in one pass. An empty value stands for the default.
final class FlagValues {
    private static final Pattern FLAG = Pattern.compile("--([a-z0-9-]+)");
    private static final Pattern USER_AND_PASSWORD =
            Pattern.compile("(://|')[^\\s:/']*:(?!//)\\S*@");
    private static final String VARIABLE_PREFIX = "ETCD_";

    /// These are not settings of the member, so a variable such as `ETCD_VERSION` can't set them.
    private static final Set<String> OF_PROCESS =
            Set.of("--help", "--help-all", "--version", "--in-memory", "--exit-on-stdin-close");

    private final CommandLine line;
    private final Map<String, String> values = new HashMap<>();
    private final Map<IgnoredFlag, String> ignored = new EnumMap<>(IgnoredFlag.class);

    /// The file and the line of each flag that the configuration file sets.
    private final Map<String, String> places = new HashMap<>();

    FlagValues(CommandLine line, Map<String, String> environment) {
        this.line = line;
        new TreeMap<>(environment).forEach(this::readVariable);
        for (String flag : line.given()) {
            // Several `--feature-gates` add up, as in etcd.
            boolean addsUp = flag.equals("--feature-gates");
            set(flag.substring(2), addsUp ? String.join(",", line.all(flag)) : line.text(flag));
        }
        path("--config-file").ifPresent(this::readFile);
        ignored.forEach((flag, value) -> flag.warning(value).ifPresent(this::warn));
    }

    /// Finds the flags that have no effect, and those with etcd's prefix `experimental-`.
    static Optional<FlagSpec> undeclared(String name) {
        String plain = name.replaceFirst("^--experimental-", "--");
        return IgnoredFlag.of(name.substring(2))
                .map(flag -> FlagSpec.hidden(plain, flag.isSwitch()))
                .or(() ->
                        StoreCommands.STORE.flags().stream()
                                .filter(flag -> flag.name().equals(plain))
                                .findFirst());
    }

    /// Finds a setting that has an effect by its name without leading dashes.
    Optional<FlagSpec> setting(String name) {
        String flag = "--" + name.replaceFirst("^experimental-", "");
        return line.declares(flag) && !OF_PROCESS.contains(flag)
                ? Optional.of(line.flag(flag))
                        .filter(each -> each.visibility() != FlagSpec.Visibility.HIDDEN)
                : Optional.empty();
    }

    private boolean isKnown(String name) {
        return setting(name).isPresent() || IgnoredFlag.of(name).isPresent();
    }

    private void set(String name, String value) {
        setting(name)
                .ifPresentOrElse(
                        flag -> values.put(flag.name(), value),
                        () -> IgnoredFlag.of(name).ifPresent(flag -> ignored.put(flag, value)));
    }

    /// An unknown variable causes a warning and no error, as in etcd, because orchestrators set
    /// variables such as `ETCD_SERVICE_HOST` for every process. Empty variables are ignored.
    private void readVariable(String variable, String value) {
        if (variable.startsWith(VARIABLE_PREFIX) && !value.isEmpty()) {
            String name =
                    variable.substring(VARIABLE_PREFIX.length())
                            .toLowerCase(Locale.ROOT)
                            .replace('_', '-');
            set(name, value);
            if (!isKnown(name)) {
                warn("unrecognized environment variable " + variable);
            }
        }
    }

    /// A configuration file replaces all other sources, and may have unknown names, as in etcd.
    private void readFile(Path file) {
        if (values.size() + ignored.size() > 1) {
            warn("--config-file: settings come from " + file + ", not from other flags");
        }
        values.clear();
        ignored.clear();
        List<String> unknown = new ArrayList<>();
        for (ConfigFile.Setting setting : ConfigFile.read(file, this)) {
            places.put(setting.flag(), setting.place());
            setting.value().ifPresent(value -> set(setting.flag(), value));
            if (!isKnown(setting.flag())) {
                unknown.add(setting.name());
            }
        }
        if (!unknown.isEmpty()) {
            warn(
                    "--config-file: unknown settings in %s have no effect: %s"
                            .formatted(file, String.join(", ", unknown)));
        }
    }

    /// Adds the file and the line of the first flag in the text that the configuration file sets.
    void problem(String text) {
        Optional<String> place =
                FLAG.matcher(text)
                        .results()
                        .map(flag -> places.get(flag.group(1)))
                        .filter(Objects::nonNull)
                        .findFirst();
        line.problem(withoutPasswords(text) + place.map(each -> " (" + each + ")").orElse(""));
    }

    String defaultOf(String flag) {
        return line.flag(flag).defaultValue();
    }

    /// Adds a problem that names the flag and its value.
    void problem(String flag, String what) {
        problem(flag + ": '" + exact(flag) + "' " + what);
    }

    /// Adds a warning for the log.
    void warn(String text) {
        line.warn(withoutPasswords(text));
    }

    /// Messages quote values, and a URL among them may have a password.
    private static String withoutPasswords(String text) {
        return USER_AND_PASSWORD.matcher(text).replaceAll("$1...@");
    }

    /// Adds a warning that names the flag and its value.
    void warn(String flag, String what) {
        warn(flag + "=" + exact(flag) + " " + what);
    }

    /// Adds a warning that a flag has no effect, if it is set and not switched off.
    void warnNoEffect(String flag, String why) {
        if (line.flag(flag).isSwitch() ? isOn(flag) : given(flag).isPresent()) {
            warn(flag, "has no effect: " + why);
        }
    }

    /// The value as it was set, even if that is empty, or else the default.
    String exact(String flag) {
        return values.getOrDefault(flag, defaultOf(flag));
    }

    /// The value without blanks around it.
    String text(String flag) {
        return given(flag).map(String::strip).orElse(defaultOf(flag));
    }

    /// The value, if it was set and is not blank.
    Optional<String> given(String flag) {
        return Optional.ofNullable(values.get(line.flag(flag).name()))
                .filter(value -> !value.isBlank());
    }

    /// The password may follow the name after a colon, as for etcdctl.
    Optional<DiscoverySettings.Login> login(String userFlag, String passwordFlag) {
        return given(userFlag)
                .map(user -> {
                    String[] parts = user.split(":", 2);
                    return given(passwordFlag).isPresent() || parts.length == 1
                            ? new DiscoverySettings.Login(user, exact(passwordFlag))
                            : new DiscoverySettings.Login(parts[0], parts[1]);
                });
    }

    Optional<Path> path(String flag) {
        return given(flag).map(Path::of);
    }

    /// An empty value is false.
    boolean isOn(String flag) {
        Optional<Boolean> value = GoSyntax.bool(exact(flag));
        if (value.isEmpty() && !exact(flag).isBlank()) {
            problem(flag, "is not a boolean");
        }
        return value.orElse(false);
    }

    /// A number from 1 up. One that is too large for an int becomes the largest int.
    int positive(String flag) {
        long number = GoSyntax.integer(text(flag)).orElse(0);
        if (number > 0) {
            return Math.clamp(number, 1, Integer.MAX_VALUE);
        }
        problem(flag, "is not a positive number");
        return Integer.parseInt(defaultOf(flag));
    }

    /// A number from 0 up. One that is too large for an int becomes the largest int.
    int natural(String flag) {
        long number = GoSyntax.integer(text(flag)).orElse(-1);
        if (number < 0) {
            problem(flag, "is not a number from 0 up");
        }
        return number < 0 ? defaultInt(flag) : Math.clamp(number, 0, Integer.MAX_VALUE);
    }

    /// Like [#natural], for flags for which 0 stands for the default.
    int naturalOrDefault(String flag) {
        int number = natural(flag);
        return number == 0 ? defaultInt(flag) : number;
    }

    private int defaultInt(String flag) {
        return Math.clamp(Long.parseLong(defaultOf(flag)), 0, Integer.MAX_VALUE);
    }

    long number(String flag) {
        return GoSyntax.integer(text(flag))
                .orElseGet(() -> {
                    problem(flag, "is not a number");
                    return Long.parseLong(defaultOf(flag));
                });
    }

    /// A duration, which is zero or at least a millisecond. A negative one is zero, as etcd treats
    /// both alike.
    Duration duration(String flag) {
        Optional<Duration> value = GoSyntax.duration(text(flag));
        if (value.isEmpty()) {
            problem(flag, "is not a duration such as 10m, 5s or 250ms");
        }
        return value.filter(Duration::isPositive)
                .map(duration -> Duration.ofMillis(Math.max(1, duration.toMillis())))
                .orElse(Duration.ZERO);
    }

    /// Like [#duration], for flags for which zero stands for the default.
    Duration durationOrDefault(String flag) {
        Duration duration = duration(flag);
        return duration.isZero() ? GoSyntax.duration(defaultOf(flag)).orElseThrow() : duration;
    }

    /// The words of the value, or those of the default if it has none.
    List<String> list(String flag) {
        List<String> given = words(text(flag));
        return given.isEmpty() ? words(defaultOf(flag)) : given;
    }

    /// The distinct words between commas, without blanks around them and without empty ones.
    static List<String> words(String text) {
        return Stream.of(text.split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }
}
