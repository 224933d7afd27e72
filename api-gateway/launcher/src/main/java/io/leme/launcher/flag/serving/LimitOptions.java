package io.leme.launcher.flag.serving;

import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.config.ShutdownSettings;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.time.Duration;
import java.util.List;

/// The options about the time and the number of requests, also during a shutdown.
public final class LimitOptions {
    private static final Option TIMEOUT =
            new Option(
                    "--request-timeout",
                    "DURATION",
                    "1m0s",
                    "Longest time of a request, other than watches and streams.");
    private static final Option WATCH_TIMEOUT =
            new Option(
                    "--min-request-timeout",
                    "SECONDS",
                    "1800",
                    "A watch that names no timeout ends between this time and twice as much.");
    private static final Option READING =
            new Option(
                    "--max-requests-inflight", "NUMBER", "400", "Concurrent requests that read.");
    private static final Option MUTATING =
            new Option(
                    "--max-mutating-requests-inflight",
                    "NUMBER",
                    "200",
                    "Concurrent requests that write.");
    private static final Option FAIRNESS =
            Option.ofSwitch(
                    "--enable-priority-and-fairness",
                    "true",
                    "Whether the priority levels share the sum of these two limits. If"
                            + " not, each applies by itself, and 0 is no limit.");
    private static final Option DELAY =
            new Option(
                    "--shutdown-delay-duration",
                    "DURATION",
                    "0s",
                    "How long requests are served after SIGTERM, while /readyz fails.");
    private static final Option RETRY_AFTER =
            Option.ofSwitch(
                    "--shutdown-send-retry-after",
                    "false",
                    "Whether requests after that delay get 429, and not 503.");
    private static final Option WATCH_GRACE =
            new Option(
                    "--shutdown-watch-termination-grace-period",
                    "DURATION",
                    "0s",
                    "Time over which a shutdown spreads the ends of watches.");

    public static final List<Option> ALL =
            List.of(
                    TIMEOUT,
                    WATCH_TIMEOUT,
                    READING,
                    MUTATING,
                    FAIRNESS,
                    DELAY,
                    RETRY_AFTER,
                    WATCH_GRACE);

    private LimitOptions() {}

    public static RequestLimits limits(OptionValues values, List<String> problems) {
        int before = problems.size();
        var limits =
                new RequestLimits(
                        values.period(TIMEOUT),
                        Duration.ofSeconds(values.count(WATCH_TIMEOUT)),
                        values.count(READING),
                        values.count(MUTATING),
                        values.isOn(FAIRNESS));
        // A value that can't be read counts as zero, and is reported already.
        if (problems.size() == before) {
            refuseZeros(limits, problems);
        }
        return limits;
    }

    private static void refuseZeros(RequestLimits limits, List<String> problems) {
        if (limits.timeout().isZero()) {
            problems.add(TIMEOUT.name() + " must be positive");
        }
        if (limits.minWatchTimeout().isZero()) {
            problems.add(WATCH_TIMEOUT.name() + " must be positive");
        }
        if (limits.priorityAndFairness() && limits.maxReading() == 0 && limits.maxMutating() == 0) {
            problems.add(
                    READING.name()
                            + " and "
                            + MUTATING.name()
                            + " must add up to something positive");
        }
    }

    public static ShutdownSettings shutdown(OptionValues values, RequestLimits limits) {
        return new ShutdownSettings(
                values.period(DELAY),
                values.isOn(RETRY_AFTER),
                values.period(WATCH_GRACE),
                limits.timeout());
    }
}
