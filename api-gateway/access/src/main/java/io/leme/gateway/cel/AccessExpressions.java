package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.bundle.Cel;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.authn.AccessRuleException;
import io.leme.gateway.cel.library.EvaluationErrorText;
import io.leme.gateway.cel.schema.CelValueToJson;
import io.leme.gateway.configfile.ConfigField;
import java.util.Map;
import java.util.function.LongSupplier;

/// Compiles the expressions of `--authentication-config` and `--authorization-config`, each of
/// which has one variable.
///
/// Thread-safe.
public final class AccessExpressions {
    private final Cel language;
    private final String variable;
    private final String typeName;
    private final LongSupplier nanoClock;

    /// @param typeName by which [RequestTypes] converts the variable
    private AccessExpressions(
            String variable, String typeName, CelType type, LongSupplier nanoClock) {
        this.language =
                CelLanguage.builder()
                        .setTypeProvider(RequestTypes.provider())
                        .addVar(variable, type)
                        .build();
        this.variable = variable;
        this.typeName = typeName;
        this.nanoClock = nanoClock;
    }

    /// For `claims`, the payload of a token.
    public static AccessExpressions ofClaims(LongSupplier nanoClock) {
        return new AccessExpressions(
                "claims", "claims", MapType.create(SimpleType.STRING, SimpleType.DYN), nanoClock);
    }

    /// For `user`, a `UserInfo`.
    public static AccessExpressions ofUser(LongSupplier nanoClock) {
        return new AccessExpressions("user", "user", RequestTypes.of("user"), nanoClock);
    }

    /// For `request`, the spec of a SubjectAccessReview.
    public static AccessExpressions ofAccessReview(LongSupplier nanoClock) {
        return new AccessExpressions(
                "request", "accessReview", RequestTypes.of("accessReview"), nanoClock);
    }

    /// @throws EvaluationException if it does not compile, or has another type
    public AccessExpression compile(String text, ResultType type) throws EvaluationException {
        try {
            CelAbstractSyntaxTree tree = language.compile(text).getAst();
            // The type of a claim is known only when a token is checked.
            if (!tree.getResultType().equals(SimpleType.DYN)) {
                RequestExpressions.requireType(tree.getResultType(), type);
            }
            CelRuntime.Program program = language.createProgram(tree);
            return value -> evaluate(text, program, value);
        } catch (CelValidationException | CelEvaluationException wrong) {
            throw CelLanguage.compileError(language, text, wrong);
        }
    }

    /// Compiles a field of a configuration file. An error is reported to the field, and the result
    /// then always fails.
    public AccessExpression compile(ConfigField field, ResultType type) {
        try {
            return compile(field.requiredText(), type);
        } catch (EvaluationException wrong) {
            field.check(!field.hasText(), String.valueOf(wrong.getMessage()));
            return _ -> {
                throw new AccessRuleException(field.path() + " is invalid");
            };
        }
    }

    private JsonNode evaluate(String text, CelRuntime.Program program, JsonNode value)
            throws AccessRuleException {
        String error;
        try {
            return CelValueToJson.of(
                    program.trace(
                            Map.of(variable, RequestTypes.value(typeName, value)),
                            new RuntimeCostBudget(nanoClock)));
        } catch (CelEvaluationException failure) {
            error = EvaluationErrorText.of(failure);
        } catch (RuntimeCostBudget.CostExceededException | IllegalArgumentException failure) {
            error = failure.getMessage();
        }
        throw new AccessRuleException("expression '" + text + "' resulted in error: " + error);
    }
}
