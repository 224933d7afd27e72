package io.leme.launcher.terminal;

import io.leme.common.cli.CommandLine;
import io.leme.common.time.HumanTime;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.api.TerminalFailure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.function.Supplier;

/// Converts a time on the command line to the name of a moment in the history API.
final class TypedMoment {

    /// The clocks of client and server may differ that much.
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private TypedMoment() {}

    /// @throws TerminalFailure if the text is no moment, or one in the future
    static String name(CommandLine line, String name, HistoryClient history) {
        return name(line, name, history::clock);
    }

    /// @return `now`, `oldest`, a revision, or a time in RFC 3339
    static String name(CommandLine line, String name, Supplier<Clock> clocks) {
        String flag = line.nameOf(name);
        String typed = line.text(name);
        if (typed.equals("now") || typed.equals("oldest")) {
            return typed;
        }
        if (typed.matches("\\d\\d?\\.\\d\\d")) {
            // As the name of a change it would be a moment before nearly all objects.
            throw new TerminalFailure(flag + ": write the time as " + typed.replace('.', ':'));
        }
        if (typed.matches("\\d+(\\.\\d+)?")) {
            return typed.replaceAll("\\..*", "");
        }
        Clock clock = clocks.get();
        try {
            Instant now = clock.instant();
            Instant time = HumanTime.parse(typed, now, clock.getZone());
            if (time.isAfter(now.plus(CLOCK_SKEW))) {
                throw new TerminalFailure(
                        flag
                                + ": "
                                + HumanTime.format(time, clock.getZone())
                                + " is in the future");
            }
            return HumanTime.format(time, ZoneOffset.UTC);
        } catch (IllegalArgumentException invalid) {
            throw new TerminalFailure(flag + ": " + invalid.getMessage());
        }
    }
}
