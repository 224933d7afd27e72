package io.leme.launcher.terminal;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.common.time.HumanTime;
import io.leme.launcher.terminal.api.HistoryClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Converts a time on the command line to the name of a moment in the history API.
final class TypedMoment {

    /// The clocks of client and server may differ that much.
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    static final String REVISION = "[1-9]\\d{0,17}";

    private TypedMoment() {}

    /// Checks the moments of a command line without a server. Only a server's clock tells which are
    /// in the future.
    ///
    /// @throws UsageException if one is malformed, or they are in the wrong order
    static void check(CommandLine line, Clock clock) {
        Map<String, String> names = new HashMap<>();
        Clock fixed = Clock.fixed(clock.instant(), clock.getZone());
        Stream.of("--at", "--since", "--until")
                .filter(line.given()::contains)
                .forEach(flag -> names.put(flag, parse(line, flag, () -> fixed)));
        String since = names.getOrDefault("--since", "");
        String until = names.getOrDefault("--until", "");
        boolean revisions = since.matches(REVISION) && until.matches(REVISION);
        boolean times = isTime(since) && isTime(until);
        if ((revisions && Long.parseLong(since) > Long.parseLong(until))
                || (times && Instant.parse(since).isAfter(Instant.parse(until)))) {
            throw new UsageException("--since is later than --until");
        }
    }

    /// @throws UsageException if the text is no moment, or one in the future
    static String name(CommandLine line, String name, HistoryClient history) {
        return name(line, name, history::clock);
    }

    /// @return `now`, `oldest`, a revision, or a time in RFC 3339
    static String name(CommandLine line, String name, Supplier<Clock> clocks) {
        String moment = parse(line, name, clocks);
        if (isTime(moment)) {
            Clock clock = clocks.get();
            Instant time = Instant.parse(moment);
            if (time.isAfter(clock.instant().plus(CLOCK_SKEW))) {
                throw new UsageException(
                        "%s: %s is in the future"
                                .formatted(
                                        line.nameOf(name),
                                        HumanTime.format(time, clock.getZone())));
            }
        }
        return moment;
    }

    private static boolean isTime(String moment) {
        return moment.contains(":");
    }

    private static String parse(CommandLine line, String name, Supplier<Clock> clocks) {
        String flag = line.nameOf(name);
        String typed = line.text(name);
        if (typed.equals("now") || typed.equals("oldest")) {
            return typed;
        }
        if (typed.matches("\\d\\d?\\.\\d\\d")) {
            // As the name of a change it would be a moment before nearly all objects.
            throw new UsageException(flag + ": write the time as " + typed.replace('.', ':'));
        }
        if (typed.matches("\\d+(\\.\\d+)?")) {
            String revision = typed.replaceAll("\\..*", "");
            if (!revision.matches(REVISION)) {
                line.problem(name, "is not a revision");
            }
            return revision;
        }
        Clock clock = clocks.get();
        try {
            return HumanTime.format(
                    HumanTime.parse(typed, clock.instant(), clock.getZone()), ZoneOffset.UTC);
        } catch (IllegalArgumentException invalid) {
            throw new UsageException(flag + ": " + invalid.getMessage());
        }
    }
}
