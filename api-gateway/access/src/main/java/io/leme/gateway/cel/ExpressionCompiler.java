package io.leme.gateway.cel;

import dev.cel.bundle.Cel;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.cel.cost.CostEstimator;
import io.leme.gateway.cel.schema.RuleSchema;
import io.leme.gateway.cel.schema.SchemaTypes;

/// Compiles CEL expressions for the values of a schema.
final class ExpressionCompiler {
    static final String SELF = "self";
    static final String OLD_SELF = "oldSelf";

    private final Cel language;
    private final RuleSchema schema;

    /// @param optionalOld whether `oldSelf` is an optional value, which is absent on create
    ExpressionCompiler(RuleSchema schema, boolean optionalOld) {
        SchemaTypes.Typed types = SchemaTypes.of(schema);
        CelType old = optionalOld ? OptionalType.create(types.self()) : types.self();
        this.language =
                CelLanguage.builder()
                        .setTypeProvider(types.provider())
                        .addVar(SELF, types.self())
                        .addVar(OLD_SELF, old)
                        .build();
        this.schema = schema;
    }

    /// A compiled expression.
    ///
    /// @param usesOldSelf whether it reads `oldSelf`
    /// @param usesOnlyModulo whether all its divisions are modulo operations
    /// @param cost estimated maximum cost
    record Expression(
            CelRuntime.Program program, boolean usesOldSelf, boolean usesOnlyModulo, long cost) {}

    /// @param result the required type
    /// @throws EvaluationException if the expression does not compile or has another type
    Expression compile(String text, CelType result) throws EvaluationException {
        try {
            CelAbstractSyntaxTree tree = language.compile(text).getAst();
            CelType type = tree.getResultType();
            if (!type.equals(result) && !type.equals(SimpleType.DYN)) {
                throw new EvaluationException("must evaluate to a " + result.name());
            }
            boolean usesOldSelf =
                    tree.getReferenceMap().values().stream()
                            .anyMatch(each -> each.name().equals(OLD_SELF));
            return new Expression(
                    language.createProgram(tree),
                    usesOldSelf,
                    calls(tree, "modulo_") && !calls(tree, "divide_"),
                    CostEstimator.estimate(tree, schema));
        } catch (CelValidationException | CelEvaluationException wrong) {
            throw CelLanguage.compileError(language, text, wrong);
        }
    }

    private static boolean calls(CelAbstractSyntaxTree tree, String overload) {
        return tree.getReferenceMap().values().stream()
                .flatMap(each -> each.overloadIds().stream())
                .anyMatch(each -> each.startsWith(overload));
    }
}
