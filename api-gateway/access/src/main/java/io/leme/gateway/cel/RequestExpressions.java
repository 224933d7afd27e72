package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.ExpressionBudget;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.cel.RuntimeCostBudget.CostExceededException;
import io.leme.gateway.cel.library.AuthorizerFunctions;
import io.leme.gateway.cel.library.EvaluationErrorText;
import io.leme.gateway.cel.library.FunctionLibrary;
import io.leme.gateway.cel.schema.CelValueToJson;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Compiles the expressions of webhooks and policies, whose variables are known at run time only.
///
/// Thread-safe.
public final class RequestExpressions implements AdmissionExpressions {
    private static final List<String> VARIABLES =
            List.of("object", "oldObject", "params", "variables");
    private static final List<String> TYPED = List.of("request", "namespaceObject");

    private static final String AUTHORIZER = "authorizer";
    private static final String REQUEST_RESOURCE = "authorizer.requestResource";

    private final Cel language;
    private final LongSupplier nanoClock;

    /// @param nanoClock limits the time of an evaluation
    public RequestExpressions(LongSupplier nanoClock) {
        CelBuilder builder = builder().setTypeProvider(RequestTypes.provider());
        VARIABLES.forEach(each -> builder.addVar(each, SimpleType.DYN));
        this.language = builder.build();
        this.nanoClock = nanoClock;
    }

    /// The language with the variables whose types are the same for all kinds.
    static CelBuilder builder() {
        CelBuilder builder = CelLanguage.builder();
        TYPED.forEach(each -> builder.addVar(each, RequestTypes.of(each)));
        builder.addVar(AUTHORIZER, AuthorizerFunctions.AUTHORIZER);
        builder.addVar(REQUEST_RESOURCE, AuthorizerFunctions.RESOURCE);
        FunctionLibrary.addForRequests(builder);
        return builder;
    }

    @Override
    public AdmissionExpressions.Scope scope(boolean hasParameters) {
        return new PolicyScope(
                SimpleType.DYN,
                hasParameters ? Optional.of(SimpleType.DYN) : Optional.empty(),
                List.of());
    }

    @Override
    public Expression compile(String text, ResultType type) throws EvaluationException {
        try {
            return switch (type) {
                case CONFIGURATION, PATCH -> compileToJson(text, type);
                case TEXT_OR_NULL -> asText(compile(language, text, type));
                case BOOLEAN, TEXT, ANY -> compile(language, text, type);
            };
        } catch (CelValidationException | CelEvaluationException wrong) {
            throw CelLanguage.compileError(language, text, wrong);
        }
    }

    private Compiled compile(Cel cel, String text, ResultType type)
            throws CelValidationException, CelEvaluationException, EvaluationException {
        CelAbstractSyntaxTree tree = cel.compile(text).getAst();
        if (!tree.getResultType().equals(SimpleType.DYN)) {
            requireType(tree.getResultType(), type);
        }
        return new Compiled(cel.createProgram(tree), nanoClock);
    }

    private Expression compileToJson(String text, ResultType type)
            throws CelValidationException, CelEvaluationException, EvaluationException {
        ConfigurationTypes types = ConfigurationTypes.of(language.parse(text).getAst());
        Cel cel = language.toCelBuilder().setTypeProvider(types).setValueProvider(types).build();
        Compiled compiled = compile(cel, text, type);
        return (variables, budget) -> {
            try {
                return CelValueToJson.of(compiled.evaluate(variables, budget));
            } catch (IllegalArgumentException unfit) {
                throw new EvaluationException(String.valueOf(unfit.getMessage()));
            }
        };
    }

    private static Expression asText(Compiled compiled) {
        return (variables, budget) ->
                compiled.evaluate(variables, budget) instanceof String text ? text : "";
    }

    static void requireType(CelType actual, ResultType required) throws EvaluationException {
        boolean fits =
                switch (required) {
                    case BOOLEAN -> actual.equals(SimpleType.BOOL);
                    case TEXT -> actual.equals(SimpleType.STRING);
                    case TEXT_OR_NULL ->
                            actual.equals(SimpleType.STRING) || actual.equals(SimpleType.NULL_TYPE);
                    case CONFIGURATION -> actual.name().equals(ConfigurationTypes.OBJECT);
                    case PATCH -> actual.kind() == CelKind.LIST;
                    case ANY -> true;
                };
        if (!fits) {
            throw new EvaluationException(
                    "must evaluate to " + name(required) + " but got " + CelTypes.format(actual));
        }
    }

    private static String name(ResultType type) {
        return switch (type) {
            case BOOLEAN -> "bool";
            case TEXT -> "string";
            case TEXT_OR_NULL -> "one of [string null_type]";
            case CONFIGURATION -> ConfigurationTypes.OBJECT;
            case PATCH -> "list(JSONPatch)";
            case ANY -> "any type";
        };
    }

    private record Compiled(CelRuntime.Program program, LongSupplier nanoClock)
            implements Expression {
        @Override
        public Object evaluate(Map<String, Object> variables, ExpressionBudget budget)
                throws EvaluationException {
            addRequestResource(variables);
            // Each tree is converted once for all expressions about a request.
            variables.replaceAll((name, value) ->
                    value instanceof JsonNode tree ? RequestTypes.value(name, tree) : value);
            var cost = new RuntimeCostBudget(nanoClock);
            try {
                return program.trace(variables, cost);
            } catch (CelEvaluationException failure) {
                // An authorizer that can't answer now is no matter for the failure policy.
                for (Throwable each = failure; each != null; each = each.getCause()) {
                    if (each instanceof ApiException cause) {
                        cause.throwIfBusy();
                    }
                }
                throw new EvaluationException(EvaluationErrorText.of(failure));
            } catch (CostExceededException exceeded) {
                throw new EvaluationException(String.valueOf(exceeded.getMessage()));
            } finally {
                budget.charge(cost.steps());
            }
        }

        private static void addRequestResource(Map<String, Object> variables) {
            if (variables.get(AUTHORIZER) instanceof PermissionCheck.OfUser user
                    && variables.get("request") instanceof JsonNode request) {
                variables.put(REQUEST_RESOURCE, AuthorizerFunctions.requestResource(user, request));
            }
        }
    }
}
