package io.leme.store.config;

import io.leme.store.config.MemberSettings.LogFormat;
import io.leme.store.config.MemberSettings.LogLevel;
import io.leme.store.config.MemberSettings.Telemetry;
import io.leme.store.config.MemberSettings.Tracing;
import io.leme.store.config.flag.Flag;
import io.leme.store.config.flag.FlagValues;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses the flags for logging, metrics and tracing.
final class TelemetryFlags {
    private static final int MILLION = 1_000_000;
    private static final Pattern ADDRESS = Pattern.compile("[^\\s/]+:\\d{1,5}");

    private final FlagValues values;

    TelemetryFlags(FlagValues values) {
        this.values = values;
    }

    Telemetry telemetry() {
        return new Telemetry(
                logLevel(), logFormat(), LogOutputs.of(values), measuresCalls(), tracing());
    }

    private Optional<Tracing> tracing() {
        long rate = values.number(Flag.DISTRIBUTED_TRACING_SAMPLING_RATE);
        if (!values.isOn(Flag.ENABLE_DISTRIBUTED_TRACING)) {
            return Optional.empty();
        }
        if (rate < 0 || rate > MILLION) {
            values.problem(Flag.DISTRIBUTED_TRACING_SAMPLING_RATE, "is not from 0 to " + MILLION);
        }
        String address = values.text(Flag.DISTRIBUTED_TRACING_ADDRESS);
        if (!ADDRESS.matcher(address).matches()) {
            values.warn(Flag.DISTRIBUTED_TRACING_ADDRESS, "is not host:port: no traces are sent");
            return Optional.empty();
        }
        return Optional.of(
                new Tracing(
                        address,
                        values.text(Flag.DISTRIBUTED_TRACING_SERVICE_NAME),
                        values.given(Flag.DISTRIBUTED_TRACING_INSTANCE_ID),
                        (int) rate));
    }

    /// The reason why a member halts is an error, so the levels above that show errors too.
    private LogLevel logLevel() {
        return switch (values.text(Flag.LOG_LEVEL).toLowerCase(Locale.ROOT)) {
            case "debug" -> LogLevel.DEBUG;
            case "info" -> LogLevel.INFO;
            case "warn", "warning" -> LogLevel.WARN;
            case "error", "dpanic", "panic", "fatal" -> LogLevel.ERROR;
            default -> {
                values.problem(
                        Flag.LOG_LEVEL,
                        "is not one of debug, info, warn, error, dpanic, panic, fatal");
                yield LogLevel.INFO;
            }
        };
    }

    /// As in etcd, every other value is `basic`.
    private boolean measuresCalls() {
        String level = values.text(Flag.METRICS);
        if (!level.equals("basic") && !level.equals("extensive")) {
            values.warn(Flag.METRICS, "is neither 'basic' nor 'extensive': 'basic' is used");
        }
        return level.equals("extensive");
    }

    private LogFormat logFormat() {
        String format = values.text(Flag.LOG_FORMAT);
        if (!format.equals("json") && !format.equals("console")) {
            values.problem(Flag.LOG_FORMAT, "is neither 'json' nor 'console'");
        }
        return format.equals("json") ? LogFormat.JSON : LogFormat.TEXT;
    }
}
