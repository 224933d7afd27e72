package io.leme.gateway.cel.cost;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import io.leme.gateway.cel.cost.ExpressionEstimate.Entries;
import io.leme.gateway.cel.schema.RuleSchema;
import io.leme.gateway.cel.schema.SchemaSizes;
import io.leme.gateway.cel.schema.SizeEstimate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The estimated maximum cost of a call including its arguments, in Kubernetes' units: one, unless
/// the function traverses its arguments.
///
/// @param result size of the result; null if unknown
/// @param entries sizes of the elements of the result; null if unknown
record CallEstimate(long steps, @Nullable SizeEstimate result, @Nullable Entries entries) {
    private static final double TEXT = 0.1;
    private static final double PATTERN = 0.25;

    /// Size of a network that is compared with another address.
    private static final SizeEstimate COMPARED = new SizeEstimate(8, 32);

    private static final SizeEstimate ADDRESS = new SizeEstimate(4, 16);

    /// Size of a named format that is compared with another one.
    private static final SizeEstimate FORMAT = SizeEstimate.of(64);

    /// The cost of the longest pattern of a named format.
    private static final long FORMAT_STEPS = 32;

    /// @param overloads candidate overloads of the function; the most expensive one counts
    static CallEstimate estimate(
            CelExpr.CelCall call,
            List<String> overloads,
            Optional<ExpressionEstimate> target,
            List<ExpressionEstimate> arguments) {
        return overloads.stream()
                .map(each -> new OneCall(call, each, target.orElse(null), arguments).cost())
                .reduce(CallEstimate::max)
                .orElse(steps(1));
    }

    private CallEstimate max(CallEstimate other) {
        SizeEstimate either =
                result == null || other.result == null ? null : result.union(other.result);
        SizeEstimate known = result == null ? other.result : result;
        return new CallEstimate(
                Math.max(steps, other.steps),
                either == null ? known : either,
                Entries.either(entries, other.entries));
    }

    private static CallEstimate steps(long steps) {
        return new CallEstimate(steps, null, null);
    }

    private static CallEstimate making(long steps, SizeEstimate result) {
        return new CallEstimate(steps, result, null);
    }

    /// A call of a given overload.
    private record OneCall(
            CelExpr.CelCall call,
            String overload,
            @Nullable ExpressionEstimate target,
            List<ExpressionEstimate> arguments) {
        CallEstimate cost() {
            CallEstimate own = target == null ? ofFunction() : ofMember(target);
            if (overload.equals("conditional")) {
                return conditional();
            }
            return new CallEstimate(
                    arguments.stream()
                            .mapToLong(ExpressionEstimate::cost)
                            .reduce(own.steps, SizeEstimate::sum),
                    own.result,
                    own.entries);
        }

        private SizeEstimate size(int argument) {
            return argument < arguments.size()
                    ? arguments.get(argument).sizeOrUnknown()
                    : SizeEstimate.of(0);
        }

        private CallEstimate conditional() {
            ExpressionEstimate first = arguments.get(1);
            ExpressionEstimate second = arguments.get(2);
            return new CallEstimate(
                    SizeEstimate.sum(
                            arguments.getFirst().cost(), Math.max(first.cost(), second.cost())),
                    first.sizeOrUnknown().union(second.sizeOrUnknown()),
                    Entries.either(first.entries(), second.entries()));
        }

        private CallEstimate ofFunction() {
            return switch (overload) {
                case "logical_and", "logical_or" -> steps(0);
                case "in_list" -> steps(size(1).max());
                case "add_string", "add_bytes" -> {
                    SizeEstimate both = size(0).plus(size(1));
                    yield making(both.traversalCost(TEXT), both);
                }
                case "add_list" ->
                        new CallEstimate(
                                1,
                                size(0).plus(size(1)),
                                Entries.either(
                                        arguments.get(0).entries(), arguments.get(1).entries()));
                case "string_to_bytes" ->
                        making(size(0).traversalCost(TEXT), size(0).times(new SizeEstimate(1, 4)));
                case "bytes_to_string" ->
                        making(
                                size(0).traversalCost(TEXT),
                                new SizeEstimate(size(0).min() / 4, size(0).max()));
                case "equals" -> steps(equality());
                case "not_equals" -> steps(comparison());
                default -> ofNamedFunction();
            };
        }

        private CallEstimate ofNamedFunction() {
            boolean ordersTexts = overload.matches("(less|greater)(_equals)?_(string|bytes)");
            if (ordersTexts) {
                return steps(comparison());
            }
            return switch (call.function()) {
                case "url" -> making(size(0).traversalCost(TEXT), size(0));
                case "ip", "isIP", "cidr", "isCIDR" -> steps(size(0).traversalCost(TEXT));
                case "quantity", "isQuantity", "semver", "isSemver" ->
                        steps(size(0).traversalCost(TEXT));
                case "lists.range" -> range();
                case "ip.isCanonical" -> steps(size(0).traversalCost(2 * TEXT));
                case "sets.contains", "sets.intersects" ->
                        steps(SizeEstimate.sum(1, size(0).times(size(1)).max()));
                case "sets.equivalent" ->
                        steps(
                                SizeEstimate.sum(
                                        1, size(0).times(size(1)).times(SizeEstimate.of(2)).max()));
                default -> steps(1);
            };
        }

        private CallEstimate range() {
            CelExpr end = call.args().getFirst();
            SizeEstimate size =
                    end.getKind() == CelExpr.ExprKind.Kind.CONSTANT
                            ? SizeEstimate.of(Math.max(0, end.constant().int64Value()))
                            : SizeEstimate.UNKNOWN;
            return making(size.max(), size);
        }

        /// The cost of `==`, which is fixed for parsed texts. In Kubernetes that of `!=` is not.
        private long equality() {
            return switch (arguments.getFirst().type().name()) {
                case "kubernetes.Quantity", "kubernetes.Semver", "net.IP", "net.CIDR" -> 1;
                case "kubernetes.URL" ->
                        arguments.get(1).size() == null ? 1 : size(1).traversalCost(TEXT);
                case "kubernetes.NamedFormat" -> FORMAT.traversalCost(TEXT);
                default -> comparison();
            };
        }

        /// A comparison ends at the end of the shorter value at the latest.
        private long comparison() {
            return SizeEstimate.upTo(Math.min(size(0).max(), size(1).max())).traversalCost(TEXT);
        }

        private CallEstimate ofMember(ExpressionEstimate target) {
            SizeEstimate size = target.sizeOrUnknown();
            return switch (call.function()) {
                case "startsWith", "endsWith" -> steps(size(0).traversalCost(TEXT));
                case "contains" ->
                        steps(
                                SizeEstimate.product(
                                        size.traversalCost(TEXT), size(0).traversalCost(TEXT)));
                case "matches" -> steps(search(size));
                case "find", "findAll" -> making(search(size), SizeEstimate.upTo(size.max()));
                case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" ->
                        steps(traversalCost(target, size));
                case "lowerAscii", "upperAscii", "substring", "trim" ->
                        making(size.traversalCost(TEXT), size);
                case "slice", "reverse", "flatten" ->
                        new CallEstimate(size.max(), size, target.entries());
                case "distinct", "sort" ->
                        new CallEstimate(
                                size.times(size).times(SizeEstimate.of(2)).max(),
                                size,
                                target.entries());
                case "replace" -> making(size.traversalCost(2 * TEXT), replaced(size));
                case "split" ->
                        making(size.traversalCost(2 * TEXT), SizeEstimate.upTo(pieces(size)));
                case "join" -> {
                    SizeEstimate joined = joined(target, size);
                    yield making(joined.traversalCost(TEXT), joined);
                }
                case "validate" ->
                        steps(SizeEstimate.product(size(0).traversalCost(TEXT), FORMAT_STEPS));
                case "format" -> making(size.traversalCost(TEXT), size.plus(size(0)));
                case "containsIP" ->
                        steps(SizeEstimate.sum(COMPARED.traversalCost(TEXT), parsing()));
                case "containsCIDR" ->
                        steps(
                                SizeEstimate.sum(
                                        COMPARED.traversalCost(TEXT)
                                                + ADDRESS.traversalCost(TEXT)
                                                + 1,
                                        parsing()));
                default -> steps(1);
            };
        }

        private long search(SizeEstimate text) {
            return SizeEstimate.product(
                    text.plus(SizeEstimate.of(1)).traversalCost(TEXT),
                    size(0).traversalCost(PATTERN));
        }

        /// Addresses passed as strings are parsed first.
        private long parsing() {
            return arguments.getFirst().type().kind() == CelKind.STRING
                    ? size(0).traversalCost(TEXT)
                    : 0;
        }

        private static long traversalCost(ExpressionEstimate target, SizeEstimate size) {
            return target.type().kind() == CelKind.LIST
                    ? SizeEstimate.product(size.max(), SizeEstimate.sum(1, compared(target)))
                    : size.traversalCost(TEXT);
        }

        /// The cost of comparing an element of a list.
        private static long compared(ExpressionEstimate list) {
            CelType element = list.type().parameters().getFirst();
            boolean walked = element.kind() == CelKind.STRING || element.kind() == CelKind.BYTES;
            return walked ? elements(list).traversalCost(TEXT) : 0;
        }

        private static SizeEstimate elements(ExpressionEstimate list) {
            RuleSchema schema = list.schema();
            return schema == null || !schema.item().isVisible()
                    ? SizeEstimate.UNKNOWN
                    : SchemaSizes.of(schema.item());
        }

        /// The largest result: as many of the shortest matches as fit, each replaced by the longest
        /// replacement.
        private SizeEstimate replaced(SizeEstimate text) {
            SizeEstimate old = size(0);
            SizeEstimate fresh = size(1);
            if (old.min() == 0) {
                return SizeEstimate.upTo(
                        SizeEstimate.sum(
                                SizeEstimate.product(SizeEstimate.sum(text.max(), 1), fresh.max()),
                                text.max()));
            }
            return fresh.max() <= old.min()
                    ? text
                    : SizeEstimate.upTo(
                            SizeEstimate.product(Math.ceilDiv(text.max(), old.min()), fresh.max()));
        }

        private long pieces(SizeEstimate text) {
            if (call.args().size() < 2
                    || call.args().get(1).getKind() != CelExpr.ExprKind.Kind.CONSTANT) {
                return text.max();
            }
            CelConstant most = call.args().get(1).constant();
            return most.getKind() == CelConstant.Kind.INT64_VALUE && most.int64Value() >= 0
                    ? most.int64Value()
                    : text.max();
        }

        private SizeEstimate joined(ExpressionEstimate list, SizeEstimate size) {
            SizeEstimate between = SizeEstimate.upTo(Math.max(0, size.max() - 1));
            return size.times(elements(list)).plus(size(0).times(between));
        }
    }
}
