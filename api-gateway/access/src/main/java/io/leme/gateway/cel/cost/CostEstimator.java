package io.leme.gateway.cel.cost;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import io.leme.gateway.cel.cost.ExpressionEstimate.Entries;
import io.leme.gateway.cel.schema.FieldNameEscaping;
import io.leme.gateway.cel.schema.RuleSchema;
import io.leme.gateway.cel.schema.SchemaSizes;
import io.leme.gateway.cel.schema.SizeEstimate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Estimates the maximum cost of an expression in Kubernetes' units, from the size limits in the
/// schema: a step costs one, traversing a string a tenth for each character, and a loop the cost of
/// its steps for each element.
///
/// As in Kubernetes, a value that was not reached from `self` counts as having the size of `self`,
/// and map keys count as empty, so that both accept the same rules.
public final class CostEstimator {
    private static final int NEW_LIST = 10;
    private static final int NEW_MAP = 30;
    private static final int NEW_STRUCTURE = 40;

    /// The schema of map keys: strings of length 0.
    private static final RuleSchema KEY =
            RuleSchema.of(
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("type", "string")
                            .put("maxLength", 0));

    private final CelAbstractSyntaxTree tree;
    private final RuleSchema root;

    private CostEstimator(CelAbstractSyntaxTree tree, RuleSchema root) {
        this.tree = tree;
        this.root = root;
    }

    /// @param tree a type-checked expression
    /// @param self schema of `self`
    public static long estimate(CelAbstractSyntaxTree tree, RuleSchema self) {
        return new CostEstimator(tree, self).of(tree.getExpr(), Map.of()).cost();
    }

    private ExpressionEstimate of(CelExpr expression, Map<String, ExpressionEstimate> locals) {
        return switch (expression.getKind()) {
            case CONSTANT -> computed(expression, 0, size(expression.constant()), null);
            case IDENT -> identifier(expression, locals);
            case SELECT -> selection(expression, locals);
            case CALL -> call(expression, locals);
            case LIST -> list(expression, locals);
            case MAP -> map(expression, locals);
            case STRUCT -> structure(expression, locals);
            case COMPREHENSION -> loop(expression, locals);
            case NOT_SET -> computed(expression, 0, null, null);
        };
    }

    private ExpressionEstimate identifier(
            CelExpr expression, Map<String, ExpressionEstimate> locals) {
        ExpressionEstimate local = locals.get(expression.ident().name());
        if (local == null) {
            return ofSchema(expression, 1, root, null);
        }
        ExpressionEstimate found = ofSchema(expression, 1, local.schema(), local.entries());
        return found.size() != null
                ? found
                : new ExpressionEstimate(
                        1, found.type(), local.size(), local.entries(), local.schema());
    }

    private ExpressionEstimate selection(
            CelExpr expression, Map<String, ExpressionEstimate> locals) {
        CelExpr.CelSelect select = expression.select();
        ExpressionEstimate operand = of(select.operand(), locals);
        if (select.testOnly()) {
            return computed(expression, operand.cost(), null, null);
        }
        boolean counts =
                switch (operand.type().kind()) {
                    case MAP, STRUCT, TYPE_PARAM -> true;
                    default -> false;
                };
        RuleSchema schema = operand.schema();
        return ofSchema(
                expression,
                SizeEstimate.sum(operand.cost(), counts ? 1 : 0),
                schema == null
                        ? root
                        : schema.properties()
                                .getOrDefault(
                                        FieldNameEscaping.unescaped(select.field()),
                                        RuleSchema.HIDDEN),
                null);
    }

    private ExpressionEstimate call(CelExpr expression, Map<String, ExpressionEstimate> locals) {
        CelExpr.CelCall call = expression.call();
        List<ExpressionEstimate> arguments =
                call.args().stream().map(each -> of(each, locals)).toList();
        if (call.function().equals("dyn")) {
            ExpressionEstimate of = arguments.getFirst();
            return computed(expression, SizeEstimate.sum(1, of.cost()), of.size(), of.entries());
        }
        Optional<ExpressionEstimate> target = call.target().map(each -> of(each, locals));
        CallEstimate cost = CallEstimate.estimate(call, overloads(expression), target, arguments);
        long total =
                SizeEstimate.sum(cost.steps(), target.map(ExpressionEstimate::cost).orElse(0L));
        if (call.function().equals("_[_]")) {
            return element(expression, total, arguments.getFirst());
        }
        return computed(expression, total, cost.result(), cost.entries());
    }

    private List<String> overloads(CelExpr expression) {
        return tree.getReference(expression.id())
                .map(reference -> List.copyOf(reference.overloadIds()))
                .filter(all -> !all.isEmpty())
                .orElse(List.of(""));
    }

    private ExpressionEstimate element(
            CelExpr expression, long cost, ExpressionEstimate container) {
        ExpressionEstimate found = ofSchema(expression, cost, inside(container), null);
        Entries entries = container.entries();
        return entries == null
                ? found
                : new ExpressionEstimate(
                        cost, found.type(), entries.values(), null, found.schema());
    }

    private RuleSchema inside(ExpressionEstimate container) {
        RuleSchema schema = container.schema();
        return schema == null ? root : schema.item();
    }

    private ExpressionEstimate list(CelExpr expression, Map<String, ExpressionEstimate> locals) {
        List<ExpressionEstimate> elements =
                expression.list().elements().stream().map(each -> of(each, locals)).toList();
        return computed(
                expression,
                SizeEstimate.sum(NEW_LIST, cost(elements)),
                SizeEstimate.of(elements.size()),
                new Entries(SizeEstimate.of(1), either(elements)));
    }

    private ExpressionEstimate map(CelExpr expression, Map<String, ExpressionEstimate> locals) {
        var entries = expression.map().entries();
        List<ExpressionEstimate> keys =
                entries.stream().map(each -> of(each.key(), locals)).toList();
        List<ExpressionEstimate> values =
                entries.stream().map(each -> of(each.value(), locals)).toList();
        return computed(
                expression,
                SizeEstimate.sum(NEW_MAP, SizeEstimate.sum(cost(keys), cost(values))),
                SizeEstimate.of(entries.size()),
                new Entries(either(keys), either(values)));
    }

    private ExpressionEstimate structure(
            CelExpr expression, Map<String, ExpressionEstimate> locals) {
        List<ExpressionEstimate> values =
                expression.struct().entries().stream()
                        .map(each -> of(each.value(), locals))
                        .toList();
        return computed(expression, SizeEstimate.sum(NEW_STRUCTURE, cost(values)), null, null);
    }

    private static long cost(List<ExpressionEstimate> all) {
        return all.stream().mapToLong(ExpressionEstimate::cost).reduce(0, SizeEstimate::sum);
    }

    private static SizeEstimate either(List<ExpressionEstimate> all) {
        return all.stream()
                .map(ExpressionEstimate::sizeOrUnknown)
                .reduce(SizeEstimate::union)
                .orElse(SizeEstimate.of(0));
    }

    private ExpressionEstimate loop(CelExpr expression, Map<String, ExpressionEstimate> locals) {
        CelExpr.CelComprehension loop = expression.comprehension();
        ExpressionEstimate range = of(loop.iterRange(), locals);
        ExpressionEstimate start = of(loop.accuInit(), locals);
        Map<String, ExpressionEstimate> after = new HashMap<>(locals);
        after.put(loop.accuVar(), start.free());
        Map<String, ExpressionEstimate> within = new HashMap<>(after);
        if (!loop.iterVar2().isEmpty()) {
            within.put(loop.iterVar(), key(range));
            within.put(loop.iterVar2(), value(range));
        } else {
            within.put(loop.iterVar(), isList(range) ? value(range) : key(range));
        }
        ExpressionEstimate condition = of(loop.loopCondition(), within);
        ExpressionEstimate step = of(loop.loopStep(), within);
        SizeEstimate count = range.sizeOrUnknown();
        long once =
                SizeEstimate.sum(
                        SizeEstimate.sum(range.cost(), start.cost()),
                        of(loop.result(), after).cost());
        long cost =
                SizeEstimate.sum(
                        once,
                        SizeEstimate.product(
                                count.max(), SizeEstimate.sum(condition.cost(), step.cost())));
        return switch (loop.accuInit().getKind()) {
            case LIST, MAP -> computed(expression, cost, count, step.entries());
            case CONSTANT -> computed(expression, cost, start.size(), null);
            case IDENT, SELECT, CALL, STRUCT, COMPREHENSION, NOT_SET ->
                    computed(expression, cost, null, null);
        };
    }

    private static boolean isList(ExpressionEstimate range) {
        return range.type().kind() == CelKind.LIST;
    }

    private ExpressionEstimate key(ExpressionEstimate range) {
        RuleSchema keys = isList(range) ? RuleSchema.HIDDEN : KEY;
        Entries entries = range.entries();
        return new ExpressionEstimate(
                0,
                SimpleType.DYN,
                entries == null ? null : entries.keys(),
                null,
                range.schema() == null ? root : keys);
    }

    private ExpressionEstimate value(ExpressionEstimate range) {
        Entries entries = range.entries();
        return new ExpressionEstimate(
                0, SimpleType.DYN, entries == null ? null : entries.values(), null, inside(range));
    }

    /// The estimate of a value that is described by the schema.
    private ExpressionEstimate ofSchema(
            CelExpr expression, long cost, @Nullable RuleSchema schema, @Nullable Entries entries) {
        CelType type = type(expression);
        boolean known = schema != null && schema.isVisible();
        return new ExpressionEstimate(
                cost,
                type,
                known && schema != null ? SchemaSizes.of(schema) : ofScalar(type),
                entries,
                schema);
    }

    /// The estimate of a value that the expression computes.
    private ExpressionEstimate computed(
            CelExpr expression, long cost, @Nullable SizeEstimate size, @Nullable Entries entries) {
        CelType type = type(expression);
        return new ExpressionEstimate(
                cost, type, size == null ? ofScalar(type) : size, entries, null);
    }

    private CelType type(CelExpr expression) {
        return tree.getType(expression.id()).orElse(SimpleType.DYN);
    }

    private static @Nullable SizeEstimate ofScalar(CelType type) {
        return switch (type.kind()) {
            case BOOL, DOUBLE, DURATION, INT, TIMESTAMP, UINT -> SizeEstimate.of(1);
            case OPAQUE ->
                    type instanceof OptionalType && !type.parameters().isEmpty()
                            ? ofScalar(type.parameters().getFirst())
                            : null;
            default -> null;
        };
    }

    private static SizeEstimate size(CelConstant constant) {
        return switch (constant.getKind()) {
            case STRING_VALUE -> {
                String text = constant.stringValue();
                yield SizeEstimate.of(text.codePointCount(0, text.length()));
            }
            case BYTES_VALUE -> SizeEstimate.of(constant.bytesValue().size());
            default -> SizeEstimate.of(1);
        };
    }
}
