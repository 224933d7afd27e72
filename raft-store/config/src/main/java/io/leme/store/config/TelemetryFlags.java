package io.leme.store.config;

import io.leme.store.config.MemberSettings.LogFormat;
import io.leme.store.config.MemberSettings.LogLevel;
import io.leme.store.config.MemberSettings.Telemetry;
import io.leme.store.config.MemberSettings.Tracing;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses the flags for logging, metrics and tracing.
record TelemetryFlags(FlagValues values) {
    private static final int MILLION = 1_000_000;
    private static final Pattern ADDRESS = Pattern.compile("[^\\s/]+:\\d{1,5}");

    Telemetry telemetry() {
        return new Telemetry(
                logLevel(), logFormat(), LogOutputs.of(values), measuresCalls(), tracing());
    }

    private Optional<Tracing> tracing() {
        long rate = values.number("--distributed-tracing-sampling-rate");
        if (!values.isOn("--enable-distributed-tracing")) {
            return Optional.empty();
        }
        if (rate < 0 || rate > MILLION) {
            values.problem("--distributed-tracing-sampling-rate", "is not from 0 to " + MILLION);
        }
        String address = values.text("--distributed-tracing-address");
        if (!ADDRESS.matcher(address).matches()) {
            values.warn("--distributed-tracing-address", "is not host:port: no traces are sent");
            return Optional.empty();
        }
        return Optional.of(
                new Tracing(
                        address,
                        values.text("--distributed-tracing-service-name"),
                        values.given("--distributed-tracing-instance-id"),
                        (int) rate));
    }

    /// The reason why a member halts is an error, so the levels above that show errors too.
    private LogLevel logLevel() {
        return switch (values.text("--log-level").toLowerCase(Locale.ROOT)) {
            case "debug" -> LogLevel.DEBUG;
            case "info" -> LogLevel.INFO;
            case "warn", "warning" -> LogLevel.WARN;
            case "error", "dpanic", "panic", "fatal" -> LogLevel.ERROR;
            default -> {
                values.problem(
                        "--log-level",
                        "is not one of debug, info, warn, error, dpanic, panic, fatal");
                yield LogLevel.INFO;
            }
        };
    }

    /// As in etcd, every other value is `basic`.
    private boolean measuresCalls() {
        String level = values.text("--metrics");
        if (!level.equals("basic") && !level.equals("extensive")) {
            values.warn("--metrics", "is neither 'basic' nor 'extensive': 'basic' is used");
        }
        return level.equals("extensive");
    }

    private LogFormat logFormat() {
        String format = values.text("--log-format");
        if (!format.equals("json") && !format.equals("console")) {
            values.problem("--log-format", "is neither 'json' nor 'console'");
        }
        return format.equals("json") ? LogFormat.JSON : LogFormat.TEXT;
    }
}
