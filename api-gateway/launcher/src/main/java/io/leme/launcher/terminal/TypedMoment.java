package io.leme.launcher.terminal;

import io.leme.common.time.HumanTime;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.api.TerminalFailure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;

/// Turns a moment as people type it into its name in the history's API.
final class TypedMoment {
    /// For the help of a command.
    static final String HELP =
            "A MOMENT is a time (14:05, 'yesterday 14:05', '2026-12-26 14:05:30', RFC 3339, the"
                    + " output of date), a time ago (10m, 2h30m, 1d, '10 minutes ago'), a revision,"
                    + " the name of a change, now or oldest.";

    /// The clocks of client and server may differ that much.
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private TypedMoment() {}

    /// @param flag for errors
    /// @throws TerminalFailure if the text is no moment, or one in the future
    static String name(String flag, String typed, HistoryClient history) {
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
        Clock clock = history.clock();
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
