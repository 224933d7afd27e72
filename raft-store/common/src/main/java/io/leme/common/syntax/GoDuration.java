package io.leme.common.syntax;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Durations in the syntax of Go's `time.Duration`: `1h30m0s`, `1.5s`, `20ms`, `0s`.
public final class GoDuration {
    private static final long SECOND = 1_000_000_000L;

    /// Microseconds are written with `u`, the micro sign or the Greek letter mu.
    private static final Pattern PART =
            Pattern.compile("\\G(\\d+(?:\\.\\d*)?|\\.\\d+)(ns|[uµμ]s|ms|s|m|h)");

    /// In characters; longer texts are refused unparsed.
    private static final int MAX_LENGTH = 100;

    private GoDuration() {}

    /// Reads `1h30m`, `1.5s`, `-10us`, or `0` without a unit. Empty if the text is not a duration,
    /// or is longer than about 292 years.
    public static Optional<Duration> parse(String text) {
        boolean negative = text.startsWith("-");
        String unsigned = negative || text.startsWith("+") ? text.substring(1) : text;
        Optional<Duration> length =
                text.length() > MAX_LENGTH ? Optional.empty() : parseUnsigned(unsigned);
        return negative ? length.map(Duration::negated) : length;
    }

    private static Optional<Duration> parseUnsigned(String text) {
        if (text.equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        BigInteger nanos = BigInteger.ZERO;
        int end = 0;
        for (Matcher part = PART.matcher(text); part.find(); end = part.end()) {
            BigDecimal unit = BigDecimal.valueOf(nanosOf(part.group(2)));
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(unit).toBigInteger());
        }
        return end > 0 && end == text.length() && nanos.bitLength() < Long.SIZE
                ? Optional.of(Duration.ofNanos(nanos.longValue()))
                : Optional.empty();
    }

    private static long nanosOf(String unit) {
        return switch (unit) {
            case "h" -> 3600 * SECOND;
            case "m" -> 60 * SECOND;
            case "s" -> SECOND;
            case "ms" -> 1_000_000;
            case "ns" -> 1;
            default -> 1_000;
        };
    }

    /// Writes a duration as Go does.
    public static String format(long nanos) {
        if (nanos == 0) {
            return "0s";
        }
        String sign = nanos < 0 ? "-" : "";
        long left = Math.abs(nanos);
        if (left < SECOND) {
            return sign + fraction(left);
        }

        long hours = left / (3600 * SECOND);
        long minutes = left / (60 * SECOND) % 60;
        String seconds = decimal(left % (60 * SECOND), SECOND) + "s";
        if (hours > 0) {
            return sign + hours + "h" + minutes + "m" + seconds;
        }
        return sign + (minutes > 0 ? minutes + "m" : "") + seconds;
    }

    private static String fraction(long nanos) {
        if (nanos < 1_000) {
            return nanos + "ns";
        }
        return nanos < 1_000_000 ? decimal(nanos, 1_000) + "µs" : decimal(nanos, 1_000_000) + "ms";
    }

    private static String decimal(long nanos, long unit) {
        BigDecimal value = BigDecimal.valueOf(nanos).divide(BigDecimal.valueOf(unit));
        return value.stripTrailingZeros().toPlainString();
    }
}
