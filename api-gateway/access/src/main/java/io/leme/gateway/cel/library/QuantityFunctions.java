package io.leme.gateway.cel.library;

import static dev.cel.common.types.SimpleType.BOOL;
import static dev.cel.common.types.SimpleType.DOUBLE;
import static dev.cel.common.types.SimpleType.INT;
import static io.leme.gateway.cel.library.LibraryFunction.global;
import static io.leme.gateway.cel.library.LibraryFunction.member;
import static io.leme.gateway.cel.library.OperandType.INTEGER;
import static io.leme.gateway.cel.library.OperandType.TEXT;

import dev.cel.common.types.CelType;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.util.List;

/// Kubernetes' quantity library, for values such as `500Mi`: `quantity` and `isQuantity`, and the
/// methods `sign`, `isInteger`, `asInteger`, `asApproximateFloat`, `compareTo`, `isGreaterThan`,
/// `isLessThan`, `add` and `sub`.
final class QuantityFunctions {
    private static final String FORM = "^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$";

    private static final OperandType<Amount> AMOUNT =
            OperandType.opaque("quantity", "kubernetes.Quantity", Amount.class);

    private QuantityFunctions() {}

    /// A quantity; two are equal if their numbers are.
    ///
    /// @param number without trailing zeros
    record Amount(BigDecimal number) {
        static Amount of(BigDecimal number) {
            return new Amount(number.stripTrailingZeros());
        }

        long compare(Amount other) {
            return number.compareTo(other.number);
        }

        Amount plus(BigDecimal other) {
            return of(number.add(other));
        }

        Amount minus(BigDecimal other) {
            return of(number.subtract(other));
        }
    }

    static List<LibraryFunction> all() {
        CelType type = AMOUNT.type();
        return List.of(
                global("quantity", TEXT, type, QuantityFunctions::parse),
                global("isQuantity", TEXT, BOOL, text -> Quantity.amount(text).isPresent()),
                member(AMOUNT, "sign", INT, a -> (long) a.number.signum()),
                member(AMOUNT, "isInteger", BOOL, a -> isInteger(a.number)),
                member(AMOUNT, "asInteger", INT, a -> asInteger(a.number)),
                member(AMOUNT, "asApproximateFloat", DOUBLE, a -> a.number.doubleValue()),
                member(AMOUNT, "compareTo", AMOUNT, INT, Amount::compare),
                member(AMOUNT, "isGreaterThan", AMOUNT, BOOL, (a, b) -> a.compare(b) > 0),
                member(AMOUNT, "isLessThan", AMOUNT, BOOL, (a, b) -> a.compare(b) < 0),
                member(AMOUNT, "add", AMOUNT, type, (a, b) -> a.plus(b.number)),
                member(AMOUNT, "add", INTEGER, type, (a, b) -> a.plus(BigDecimal.valueOf(b))),
                member(AMOUNT, "sub", AMOUNT, type, (a, b) -> a.minus(b.number)),
                member(AMOUNT, "sub", INTEGER, type, (a, b) -> a.minus(BigDecimal.valueOf(b))));
    }

    private static Object parse(String text) {
        return Quantity.amount(text)
                .map(Amount::of)
                .orElseThrow(() ->
                        new CallFailedException(
                                text.matches(FORM)
                                        ? "unable to parse quantity's suffix"
                                        : "quantities must match the regular expression '"
                                                + FORM
                                                + "'"));
    }

    private static long asInteger(BigDecimal number) {
        if (!isInteger(number)) {
            throw new CallFailedException("cannot convert value to integer");
        }
        return number.longValueExact();
    }

    private static boolean isInteger(BigDecimal number) {
        return number.scale() <= 0 && number.toBigInteger().bitLength() < Long.SIZE;
    }
}
