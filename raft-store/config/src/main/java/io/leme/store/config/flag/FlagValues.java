package io.leme.store.config.flag;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Parses the values of flags. An invalid value is added to the problems and replaced by the
/// default, so that all problems are found in one pass. An empty value stands for the default.
public final class FlagValues {
    private final FlagSet line;

    public FlagValues(FlagSet line) {
        this.line = line;
    }

    /// Adds a reason why the member cannot start.
    public void problem(String text) {
        line.problem(text);
    }

    /// Adds a problem that names the flag and its value.
    public void problem(Flag flag, String what) {
        problem("--" + flag.spelling() + ": '" + exact(flag) + "' " + what);
    }

    /// Adds a warning for the log.
    public void warn(String text) {
        line.warn(text);
    }

    /// Adds a warning that names the flag and its value.
    public void warn(Flag flag, String what) {
        warn("--" + flag.spelling() + "=" + exact(flag) + " " + what);
    }

    /// Adds a warning that a flag has no effect, if it is set and not switched off.
    public void warnNoEffect(Flag flag, String why) {
        if (flag.isSwitch() ? isOn(flag) : given(flag).isPresent()) {
            warn(flag, "has no effect: " + why);
        }
    }

    /// The value as it was set, even if that is empty, or else the default.
    public String exact(Flag flag) {
        return line.value(flag);
    }

    /// The value without blanks around it.
    public String text(Flag flag) {
        return given(flag).map(String::strip).orElse(flag.defaultValue());
    }

    /// The value, if it was set and is not blank.
    public Optional<String> given(Flag flag) {
        return line.given(flag);
    }

    public Optional<Path> path(Flag flag) {
        return given(flag).map(Path::of);
    }

    /// An empty value is false.
    public boolean isOn(Flag flag) {
        Optional<Boolean> value = GoSyntax.bool(exact(flag));
        if (value.isEmpty() && !exact(flag).isBlank()) {
            problem(flag, "is not a boolean");
        }
        return value.orElse(false);
    }

    /// A number from 1 up. One that is too large for an int becomes the largest int.
    public int positive(Flag flag) {
        long number = GoSyntax.integer(text(flag)).orElse(0);
        if (number > 0) {
            return Math.clamp(number, 1, Integer.MAX_VALUE);
        }
        problem(flag, "is not a positive number");
        return Integer.parseInt(flag.defaultValue());
    }

    /// A number from 0 up. One that is too large for an int becomes the largest int.
    public int natural(Flag flag) {
        long number = GoSyntax.integer(text(flag)).orElse(-1);
        if (number < 0) {
            problem(flag, "is not a number from 0 up");
        }
        return number < 0 ? defaultInt(flag) : Math.clamp(number, 0, Integer.MAX_VALUE);
    }

    /// Like [#natural], for flags for which 0 stands for the default.
    public int naturalOrDefault(Flag flag) {
        int number = natural(flag);
        return number == 0 ? defaultInt(flag) : number;
    }

    private static int defaultInt(Flag flag) {
        return Math.clamp(Long.parseLong(flag.defaultValue()), 0, Integer.MAX_VALUE);
    }

    public long number(Flag flag) {
        return GoSyntax.integer(text(flag))
                .orElseGet(() -> {
                    problem(flag, "is not a number");
                    return Long.parseLong(flag.defaultValue());
                });
    }

    /// A duration, which is zero or at least a millisecond. A negative one is zero, as etcd treats
    /// both alike.
    public Duration duration(Flag flag) {
        Optional<Duration> value = GoSyntax.duration(text(flag));
        if (value.isEmpty()) {
            problem(flag, "is not a duration such as 10m, 5s or 250ms");
        }
        return value.filter(Duration::isPositive)
                .map(duration -> Duration.ofMillis(Math.max(1, duration.toMillis())))
                .orElse(Duration.ZERO);
    }

    /// Like [#duration], for flags for which zero stands for the default.
    public Duration durationOrDefault(Flag flag) {
        Duration duration = duration(flag);
        return duration.isZero() ? GoSyntax.duration(flag.defaultValue()).orElseThrow() : duration;
    }

    /// The words of the value, or those of the default if it has none.
    public List<String> list(Flag flag) {
        List<String> given = words(text(flag));
        return given.isEmpty() ? words(flag.defaultValue()) : given;
    }

    /// The distinct words between commas, without blanks around them and without empty ones.
    public static List<String> words(String text) {
        return Stream.of(text.split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }
}
