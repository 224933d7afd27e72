package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.format.NameRules;
import java.math.BigInteger;
import java.util.List;
import java.util.regex.Pattern;

/// Validates fields that hold a number or a percentage such as `25%`, and ports by number or name.
public final class IntOrPercentValidation {
    private static final Pattern PERCENT = Pattern.compile("[0-9]+%");
    private static final BigInteger WHOLE = BigInteger.valueOf(100);
    private static final String WRONG =
            "a valid percent string must be a numeric string followed by an ending '%' (e.g. "
                    + "'1%',  or '93%', regex used for validation is '[0-9]+%')";

    private IntOrPercentValidation() {}

    /// A non-negative number, or any percentage.
    public static void check(ValidatedField amount) {
        if (amount.value().isTextual()) {
            amount.validate(text -> PERCENT.matcher(text).matches() ? List.of() : List.of(WRONG));
        } else {
            amount.nonNegative();
        }
    }

    public static void atMostAll(ValidatedField amount) {
        if (amount.value().isTextual() && value(amount).compareTo(WHOLE) > 0) {
            amount.invalid("must not be greater than 100%");
        }
    }

    /// Whether the number or percentage is 0; true for an invalid value.
    public static boolean isZero(ValidatedField amount) {
        return value(amount).signum() == 0;
    }

    private static BigInteger value(ValidatedField amount) {
        if (!amount.value().isTextual()) {
            return BigInteger.valueOf(amount.number());
        }
        String text = amount.text();
        return PERCENT.matcher(text).matches()
                ? new BigInteger(text.substring(0, text.length() - 1))
                : BigInteger.ZERO;
    }

    /// The end of a range of ports that begins at the field `port`.
    static void endPort(ValidatedField end) {
        ValidatedField first = end.sibling("port");
        if (first.value().isTextual()) {
            end.invalid("may not be specified when `port` is non-numeric");
            return;
        }
        if (end.number() < first.number()) {
            end.invalid("must be greater than or equal to `port`");
        }
        port(end);
    }

    /// A port number or port name.
    static void port(ValidatedField port) {
        if (port.value().isTextual()) {
            port.validate(NameRules::portName);
        } else if (port.number() < 1 || port.number() > 65_535) {
            port.invalid(port.number(), "must be between 1 and 65535, inclusive");
        }
    }
}
