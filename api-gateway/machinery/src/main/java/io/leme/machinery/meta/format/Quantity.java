package io.leme.machinery.meta.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses resource quantities: numbers with a suffix. Each amount has one canonical text in the
/// format that its client chose. `1000m` is `1`, `0.5` is `500m`, `1024Mi` is `1Gi`, `1e3` stays
/// `1e3`.
///
/// Fractions below one billionth are rounded up.
public final class Quantity {
    private static final Pattern FORM =
            Pattern.compile("([+-]?[0-9]*+(?:\\.[0-9]*+)?)([eEinumkKMGTP]*+)([+-]?[0-9]*+)");
    private static final Pattern EXPONENT = Pattern.compile("[+-]?0*[0-9]{1,2}");
    private static final List<String> DECIMAL =
            List.of("n", "u", "m", "", "k", "M", "G", "T", "P", "E");
    private static final int DECIMAL_ONE = 3;
    private static final List<String> BINARY = List.of("", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei");
    private static final BigInteger STEP = BigInteger.valueOf(1024);
    private static final int MAX_SCALE = 9;
    private static final int MILLI_SCALE = 3;

    /// Larger exponents are refused as unrealistic.
    private static final int MAX_EXPONENT = 30;

    /// In characters; longer texts are refused, because huge numbers are slow to parse.
    private static final int MAX_LENGTH = 100;

    private Quantity() {}

    /// The canonical text of a quantity; empty if it is invalid.
    public static Optional<String> canonical(String text) {
        Optional<WholeQuantity> whole = WholeQuantity.parse(text);
        if (whole.isPresent()) {
            return Optional.of(whole.get().canonical());
        }
        Matcher parts = FORM.matcher(text);
        if (text.isEmpty() || text.length() > MAX_LENGTH || !parts.matches()) {
            return Optional.empty();
        }
        // Go reads a number without digits as zero.
        boolean hasDigits = parts.group(1).chars().anyMatch(Character::isDigit);
        BigDecimal number = hasDigits ? new BigDecimal(parts.group(1)) : BigDecimal.ZERO;
        String suffix = parts.group(2);
        if (!parts.group(3).isEmpty()) {
            return hasExponent(parts) ? ofExponent(number, parts.group(3)) : Optional.empty();
        }
        int binary = BINARY.indexOf(suffix);
        if (binary > 0) {
            return Optional.of(binary(capped(number.multiply(new BigDecimal(STEP.pow(binary))))));
        }
        int decimal = DECIMAL.indexOf(suffix);
        return decimal < 0
                ? Optional.empty()
                : Optional.of(decimal(number.scaleByPowerOfTen(3 * (decimal - DECIMAL_ONE))));
    }

    /// The error for a text that is no quantity. It is that of Kubernetes, unless the text is
    /// beyond the limits here.
    public static String problem(String text) {
        Matcher parts = FORM.matcher(text);
        boolean wellFormed = !text.isEmpty() && parts.matches();
        if (text.length() > MAX_LENGTH || (wellFormed && hasExponent(parts))) {
            return "quantities must have at most %d characters, and an exponent from -%d to %d"
                    .formatted(MAX_LENGTH, MAX_EXPONENT, MAX_EXPONENT);
        }
        return wellFormed
                ? "unable to parse quantity's suffix"
                : "quantities must match the regular expression"
                        + " '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
    }

    /// The canonical text of an amount of a resource, of which Kubernetes keeps thousandths:
    /// smaller parts are rounded up.
    ///
    /// @param canonical text of a valid quantity
    public static String ofResource(String canonical) {
        boolean isSmaller =
                canonical.endsWith("n") || canonical.endsWith("u") || canonical.contains("e-");
        return isSmaller
                ? amount(canonical)
                        .map(each -> decimal(each.setScale(MILLI_SCALE, RoundingMode.CEILING)))
                        .orElse(canonical)
                : canonical;
    }

    /// The numeric value of a field; zero if it is absent or invalid.
    public static BigDecimal amountOrZero(JsonNode field) {
        return field.isMissingNode()
                ? BigDecimal.ZERO
                : amount(field.asText("")).orElse(BigDecimal.ZERO);
    }

    /// The numeric value of a quantity; empty if it is invalid.
    public static Optional<BigDecimal> amount(String text) {
        Optional<WholeQuantity> whole = WholeQuantity.parse(text);
        if (whole.isPresent()) {
            return Optional.of(whole.get().amount());
        }
        return canonical(text)
                .map(canonical -> {
                    Matcher parts = FORM.matcher(canonical);
                    if (!parts.matches()) {
                        throw new IllegalStateException("not canonical: " + canonical);
                    }
                    BigDecimal number = new BigDecimal(parts.group(1));
                    String suffix = parts.group(2);
                    if (!parts.group(3).isEmpty()) {
                        return number.scaleByPowerOfTen(Integer.parseInt(parts.group(3)));
                    }
                    int binary = BINARY.indexOf(suffix);
                    return binary > 0
                            ? number.multiply(new BigDecimal(STEP.pow(binary)))
                            : number.scaleByPowerOfTen(3 * (DECIMAL.indexOf(suffix) - DECIMAL_ONE));
                });
    }

    private static boolean hasExponent(Matcher parts) {
        return parts.group(2).equalsIgnoreCase("e") && !parts.group(3).isEmpty();
    }

    private static Optional<String> ofExponent(BigDecimal number, String written) {
        if (!EXPONENT.matcher(written).matches()) {
            return Optional.empty();
        }
        int exponent = Integer.parseInt(written);
        if (Math.abs(exponent) > MAX_EXPONENT) {
            return Optional.empty();
        }
        BigDecimal value = rounded(number.scaleByPowerOfTen(exponent));
        int thousands = thousands(value, MAX_EXPONENT / 3);
        String mantissa = value.scaleByPowerOfTen(-3 * thousands).toBigInteger().toString();
        return Optional.of(thousands == 0 ? mantissa : mantissa + "e" + 3 * thousands);
    }

    private static String decimal(BigDecimal exact) {
        BigDecimal value = rounded(exact);
        int thousands = thousands(value, DECIMAL.size() - 1 - DECIMAL_ONE);
        return value.scaleByPowerOfTen(-3 * thousands).toBigInteger()
                + DECIMAL.get(thousands + DECIMAL_ONE);
    }

    /// The largest power of a thousand that divides the value.
    private static int thousands(BigDecimal value, int most) {
        if (value.signum() == 0) {
            return 0;
        }
        for (int power = most; power > -DECIMAL_ONE; power--) {
            if (value.scaleByPowerOfTen(-3 * power).stripTrailingZeros().scale() <= 0) {
                return power;
            }
        }
        return -DECIMAL_ONE;
    }

    /// Kubernetes limits amounts with a binary suffix to the largest 64-bit integer.
    private static BigDecimal capped(BigDecimal exact) {
        BigDecimal most = BigDecimal.valueOf(Long.MAX_VALUE);
        return exact.min(most).max(most.negate());
    }

    /// Amounts below 1024 get no binary suffix, and neither do those with a fraction.
    private static String binary(BigDecimal exact) {
        boolean hasFraction = exact.stripTrailingZeros().scale() > 0;
        if (hasFraction || exact.abs().compareTo(new BigDecimal(STEP)) < 0) {
            return decimal(exact);
        }
        BigInteger value = exact.toBigIntegerExact();
        int power = 0;
        while (power < BINARY.size() - 1 && value.mod(STEP).signum() == 0) {
            value = value.divide(STEP);
            power++;
        }
        return value + BINARY.get(power);
    }

    private static BigDecimal rounded(BigDecimal exact) {
        return exact.scale() > MAX_SCALE ? exact.setScale(MAX_SCALE, RoundingMode.UP) : exact;
    }
}
