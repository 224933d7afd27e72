package io.leme.bench.verify.matrix;

import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// How the clients have been served since a fault began.
///
/// @param outages the longest of each client
/// @param slowdown the highest ratio of a client's latest median to its usual one
/// @param steady whether all outages are over
record ServiceLevel(Map<Client, Duration> outages, double slowdown, boolean steady) {
    private static final Duration MAX_OUTAGE = Duration.ofSeconds(10);
    private static final double MAX_SLOWDOWN = 2;

    enum Client {
        WRITES,
        WATCH,
        LEASE,
        GATEWAY;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Duration outage() {
        return Collections.max(outages.values());
    }

    boolean isOutageTooLong() {
        return outage().compareTo(MAX_OUTAGE) > 0;
    }

    /// Whether the fault may end. Slow service has as long to recover as none.
    ///
    /// @param elapsed since the fault began
    /// @param hold the least time for which it lasts
    boolean isDecided(Duration elapsed, Duration hold) {
        boolean lastChance = elapsed.compareTo(MAX_OUTAGE.plus(RequestTimes.STEADY)) >= 0;
        return isOutageTooLong()
                || (steady
                        && elapsed.compareTo(hold) >= 0
                        && (slowdown <= MAX_SLOWDOWN || lastChance));
    }

    Optional<String> miss() {
        if (isOutageTooLong()) {
            return Optional.of("no service for over %d s".formatted(MAX_OUTAGE.toSeconds()));
        }
        if (!steady) {
            return Optional.of("no steady service");
        }
        return slowdown <= MAX_SLOWDOWN ? Optional.empty() : Optional.of("slow service");
    }

    /// The outage of each client.
    String details() {
        return outages.entrySet().stream()
                .map(each -> each.getKey() + " " + seconds(each.getValue()))
                .collect(Collectors.joining(", "));
    }

    String outageText() {
        return isOutageTooLong() ? "over " + MAX_OUTAGE.toSeconds() + " s" : seconds(outage());
    }

    String slowdownText() {
        return steady && !isOutageTooLong() ? String.format(Locale.ROOT, "%.1f×", slowdown) : "–";
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1e3);
    }
}
