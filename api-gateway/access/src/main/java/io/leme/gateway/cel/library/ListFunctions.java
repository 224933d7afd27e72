package io.leme.gateway.cel.library;

import static dev.cel.common.types.SimpleType.BOOL;
import static dev.cel.common.types.SimpleType.INT;
import static io.leme.gateway.cel.library.LibraryFunction.global;
import static io.leme.gateway.cel.library.LibraryFunction.member;
import static io.leme.gateway.cel.library.OperandType.INTEGER;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.TypeParamType;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/// Kubernetes' list library: `isSorted`, `sum`, `min`, `max`, `indexOf`, `lastIndexOf`; and
/// `lists.range`.
final class ListFunctions {
    private static final CelType ELEMENT = TypeParamType.create("T");
    private static final OperandType<Object> ITEM =
            new OperandType<>("item", ELEMENT, Object.class);

    @SuppressWarnings("rawtypes") // A class literal has no type arguments.
    private static final OperandType<List> LIST =
            new OperandType<>("list", ListType.create(ELEMENT), List.class);

    /// The cost limit of an expression; in Kubernetes each element of a range costs one.
    private static final long MAX_RANGE = 1_000_000;

    private ListFunctions() {}

    static List<LibraryFunction> all() {
        return List.of(
                member(LIST, "isSorted", BOOL, ListFunctions::isSorted),
                member(LIST, "sum", ELEMENT, ListFunctions::sum),
                member(LIST, "min", ELEMENT, list -> extreme("min", list, -1)),
                member(LIST, "max", ELEMENT, list -> extreme("max", list, 1)),
                global("lists.range", INTEGER, ListType.create(INT), ListFunctions::range),
                member(LIST, "indexOf", ITEM, INT, (all, item) -> (long) all.indexOf(item)),
                member(
                        LIST,
                        "lastIndexOf",
                        ITEM,
                        INT,
                        (all, item) -> (long) all.lastIndexOf(item)));
    }

    private static List<Long> range(long size) {
        if (size > MAX_RANGE) {
            throw new CallFailedException("operation cancelled: actual cost limit exceeded");
        }
        return LongStream.range(0, size).boxed().toList();
    }

    private static boolean isSorted(List<?> list) {
        for (int i = 1; i < list.size(); i++) {
            if (compare(list.get(i - 1), list.get(i)) > 0) {
                return false;
            }
        }
        return true;
    }

    private static Object sum(List<?> list) {
        Object sum = list.isEmpty() ? (Object) 0L : list.getFirst();
        for (int i = 1; i < list.size(); i++) {
            sum = plus(sum, list.get(i));
        }
        return sum;
    }

    private static Object plus(Object left, Object right) {
        return switch (left) {
            case Long number when right instanceof Long other -> Math.addExact(number, other);
            case Double number when right instanceof Double other -> number + other;
            case Duration time when right instanceof Duration other -> time.plus(other);
            default -> throw new CallFailedException(EvaluationErrorText.NO_OVERLOAD);
        };
    }

    /// @param sign -1 for the minimum, 1 for the maximum
    private static Object extreme(String name, List<?> list, int sign) {
        if (list.isEmpty()) {
            throw new CallFailedException(name + " called on empty list");
        }
        Object best = list.getFirst();
        for (Object each : list) {
            best = Integer.signum(compare(each, best)) == sign ? each : best;
        }
        return best;
    }

    @SuppressWarnings("unchecked") // Of one class, which says itself that it can be compared.
    static int compare(Object left, Object right) {
        if (left instanceof Number && right instanceof Number) {
            return new BigDecimal(left.toString()).compareTo(new BigDecimal(right.toString()));
        }
        if (left instanceof Comparable<?> comparable && left.getClass() == right.getClass()) {
            return ((Comparable<Object>) comparable).compareTo(right);
        }

        throw new CallFailedException(EvaluationErrorText.NO_OVERLOAD);
    }
}
