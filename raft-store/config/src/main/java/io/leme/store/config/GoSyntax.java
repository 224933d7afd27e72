package io.leme.store.config;

import io.leme.common.syntax.GoBoolean;
import io.leme.common.syntax.GoDuration;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses booleans, integers and durations as Go's flags do. Each method returns empty for a text
/// that is no such value, and ignores blanks around the text.
final class GoSyntax {
    private static final Pattern INTEGER =
            Pattern.compile("([+-]?)(0x|0o|0b|0(?=[0-7_]+$))?_?([0-9a-f]++(?:_[0-9a-f]++)*+)");

    private GoSyntax() {}

    /// Ignores case too.
    static Optional<Boolean> bool(String text) {
        return GoBoolean.parse(text.strip().toLowerCase(Locale.ROOT));
    }

    /// `1000`, `1_000`, `0x3e8`, `0o1750`, `01750` or `0b1111101000`, with or without a sign. An
    /// unsigned number of 64 bits that is too large for a long becomes the largest long.
    static OptionalLong integer(String text) {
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

    static Optional<Duration> duration(String text) {
        return GoDuration.parse(text.strip());
    }
}
