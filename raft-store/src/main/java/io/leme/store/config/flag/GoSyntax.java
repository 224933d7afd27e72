package io.leme.store.config.flag;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses booleans, integers and durations as Go's flags do. Each method returns empty for a text
/// that is no such value, and ignores blanks around the text.
public final class GoSyntax {
    private static final Pattern INTEGER =
            Pattern.compile("([+-]?)(0x|0o|0b|0(?=[0-7_]+$))?_?([0-9a-f]++(?:_[0-9a-f]++)*+)");
    private static final Pattern DURATION_PART =
            Pattern.compile("\\G(\\d+\\.?\\d*|\\.\\d+)(ns|[uµμ]s|ms|s|m|h)");

    private GoSyntax() {}

    public static Optional<Boolean> bool(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true", "t", "1" -> Optional.of(true);
            case "false", "f", "0" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /// `1000`, `1_000`, `0x3e8`, `0o1750`, `01750` or `0b1111101000`, with or without a sign. An
    /// unsigned number of 64 bits that is too large for a long becomes the largest long.
    public static OptionalLong integer(String text) {
        Matcher parts = INTEGER.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            return OptionalLong.empty();
        }
        int radix =
                switch (parts.group(2)) {
                    case null -> 10;
                    case "0x" -> 16;
                    case "0b" -> 2;
                    default -> 8;
                };
        try {
            var number = new BigInteger(parts.group(1) + parts.group(3).replace("_", ""), radix);
            if (number.bitLength() < Long.SIZE) {
                return OptionalLong.of(number.longValue());
            }
            return number.bitLength() == Long.SIZE && number.signum() > 0
                    ? OptionalLong.of(Long.MAX_VALUE)
                    : OptionalLong.empty();
        } catch (NumberFormatException wrongDigit) {
            return OptionalLong.empty();
        }
    }

    /// `1h30m`, `1.5s`, `250ms`, `-10us`, or `0` without a unit; at most 292 years.
    public static Optional<Duration> duration(String text) {
        String unsigned = text.strip().replaceFirst("^[+-]", "");
        if (unsigned.equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        BigInteger nanos = BigInteger.ZERO;
        Matcher parts = DURATION_PART.matcher(unsigned);
        int end = 0;
        while (parts.find()) {
            end = parts.end();
            BigDecimal unit = BigDecimal.valueOf(unit(parts.group(2)).toNanos());
            nanos = nanos.add(new BigDecimal(parts.group(1)).multiply(unit).toBigInteger());
        }
        if (end == 0 || end != unsigned.length() || nanos.bitLength() >= Long.SIZE) {
            return Optional.empty();
        }
        Duration duration = Duration.ofNanos(nanos.longValue());
        return Optional.of(text.strip().startsWith("-") ? duration.negated() : duration);
    }

    private static Duration unit(String name) {
        return switch (name) {
            case "h" -> Duration.ofHours(1);
            case "m" -> Duration.ofMinutes(1);
            case "s" -> Duration.ofSeconds(1);
            case "ms" -> Duration.ofMillis(1);
            case "ns" -> Duration.ofNanos(1);
            default -> Duration.ofNanos(1_000);
        };
    }
}
