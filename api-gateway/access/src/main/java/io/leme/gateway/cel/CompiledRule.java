package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.cel.ExpressionCompiler.Expression;
import io.leme.gateway.cel.library.EvaluationErrorText;
import io.leme.gateway.cel.schema.JsonToCelValue;
import io.leme.gateway.cel.schema.RuleSchema;
import io.leme.machinery.meta.status.FieldError;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A compiled validation rule.
///
/// @param source the rule as written in the definition
/// @param schema the schema that contains the rule
/// @param condition compiled `rule`
/// @param message compiled `messageExpression`, if there is one
record CompiledRule(
        ValidationRule source,
        RuleSchema schema,
        Expression condition,
        Optional<Expression> message) {
    private static final int MAX_MESSAGE_BYTES = 5 * 1024;

    /// @throws EvaluationException if an expression does not compile against the schema
    static CompiledRule compile(RuleSchema schema, ValidationRule source)
            throws EvaluationException {
        ExpressionCompiler compiler = new ExpressionCompiler(schema, source.optionalOldSelf());
        Expression condition = compiler.compile(source.rule(), SimpleType.BOOL);
        Optional<Expression> message = Optional.empty();
        if (!source.messageExpression().isEmpty()) {
            try {
                message =
                        Optional.of(
                                compiler.compile(source.messageExpression(), SimpleType.STRING));
            } catch (EvaluationException wrong) {
                throw new EvaluationException("messageExpression " + wrong.getMessage());
            }
        }
        return new CompiledRule(source, schema, condition, message);
    }

    /// Whether the rule uses `oldSelf`.
    boolean isTransition() {
        return condition.usesOldSelf();
    }

    /// Evaluates the rule.
    ///
    /// @param path of the value
    /// @param old the previous value; null if there was none or it can't be correlated
    /// @return the error, if the rule is violated or can't be evaluated
    Optional<FieldError> check(
            String path, JsonNode value, @Nullable JsonNode old, RuntimeCostBudget budget) {
        if (isTransition() && old == null && !source.optionalOldSelf()) {
            return Optional.empty();
        }
        budget.beginRule();
        Map<String, Object> variables = variables(value, old);
        try {
            Object result = condition.program().trace(variables, budget);
            if (budget.isRuleLimitExceeded()) {
                return Optional.of(costExceeded(path));
            }
            return Boolean.TRUE.equals(result)
                    ? Optional.empty()
                    : Optional.of(
                            source.violation(fieldPath(path), value, messageOf(variables, budget)));
        } catch (CelEvaluationException failed) {
            return Optional.of(
                    budget.isRuleLimitExceeded() ? costExceeded(path) : failed(path, failed));
        }
    }

    private Map<String, Object> variables(JsonNode value, @Nullable JsonNode old) {
        Map<String, Object> variables = new HashMap<>();
        variables.put(ExpressionCompiler.SELF, JsonToCelValue.of(value, schema));
        Object before = old == null ? null : JsonToCelValue.of(old, schema);
        if (source.optionalOldSelf()) {
            variables.put(ExpressionCompiler.OLD_SELF, Optional.ofNullable(before));
        } else if (before != null) {
            variables.put(ExpressionCompiler.OLD_SELF, before);
        }
        return variables;
    }

    /// The result of `messageExpression`, or the default message if the expression fails or does
    /// not return a single line.
    private String messageOf(Map<String, Object> variables, RuntimeCostBudget budget) {
        if (message.isEmpty()) {
            return source.defaultMessage();
        }
        try {
            Object text = message.get().program().trace(variables, budget);
            return text instanceof String line && isProper(line) ? line : source.defaultMessage();
        } catch (CelEvaluationException failed) {
            return source.defaultMessage();
        }
    }

    private static boolean isProper(String line) {
        return !line.isBlank()
                && line.indexOf('\n') < 0
                && line.getBytes(StandardCharsets.UTF_8).length <= MAX_MESSAGE_BYTES;
    }

    private FieldError costExceeded(String path) {
        return FieldError.invalid(
                shown(path),
                schema.typeName(),
                "'"
                        + new RuntimeCostBudget.CostExceededException().getMessage()
                        + "': no further validation rules will be run due to call cost exceeds"
                        + " limit for rule: "
                        + source.shown());
    }

    private FieldError failed(String path, CelEvaluationException failure) {
        String reason = EvaluationErrorText.of(failure);
        boolean ofRest =
                reason.equals(EvaluationErrorText.DIVISION_BY_ZERO) && condition.usesOnlyModulo();
        String why = ofRest ? "modulus by zero" : reason;
        String told =
                why.equals(EvaluationErrorText.NO_OVERLOAD)
                        ? "'"
                                + why
                                + "': call arguments did not match a supported operator, function"
                                + " or macro signature for rule: "
                        : why + " evaluating rule: ";
        return FieldError.invalid(shown(path), schema.typeName(), told + source.shown());
    }

    private String fieldPath(String path) {
        List<String> names = RulePath.parse(source.fieldPath()).orElse(List.of());
        String field = path;
        RuleSchema inside = schema;
        for (String name : names) {
            field =
                    inside.shape() == RuleSchema.Shape.MAP
                            ? RulePath.key(field, name)
                            : RulePath.field(field, name);
            inside = inside.child(name);
        }
        return shown(field);
    }

    /// The path as errors show it.
    private static String shown(String path) {
        return path.isEmpty() ? "<nil>" : path;
    }
}
