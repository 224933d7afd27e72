package io.leme.gateway.cel;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.cel.schema.SchemaTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The language of one policy, with the types of the variables that it has declared so far.
///
/// Used by one thread.
final class PolicyScope implements AdmissionExpressions.Scope {
    private final Cel base;
    private final List<CelTypeProvider> providers;
    private final Map<String, CelType> variables = new HashMap<>();
    private Cel language;

    /// @param parameters empty if the policy has no `paramKind`
    /// @param providers of the types that the two refer to
    PolicyScope(CelType object, Optional<CelType> parameters, List<CelTypeProvider> providers) {
        this.providers = providers;
        CelBuilder builder =
                RequestExpressions.builder().addVar("object", object).addVar("oldObject", object);
        parameters.ifPresent(type -> builder.addVar("params", type));
        this.base = builder.setTypeProvider(types(ImmutableMap.of())).build();
        this.language = base;
    }

    @Override
    public void declare(String name, String expression) {
        try {
            variables.put(name, type(expression));
        } catch (EvaluationException _) {
            variables.put(name, SimpleType.DYN);
        }
        ImmutableMap<String, CelType> fields = ImmutableMap.copyOf(variables);
        StructType all =
                StructType.create(
                        "@variables",
                        fields.keySet(),
                        field -> Optional.ofNullable(fields.get(field)));
        language =
                base.toCelBuilder()
                        .setTypeProvider(types(ImmutableMap.of(all.name(), all)))
                        .addVar("variables", all)
                        .build();
    }

    @Override
    public void check(String expression, ResultType required) throws EvaluationException {
        CelAbstractSyntaxTree tree;
        try {
            tree = compile(expression);
        } catch (EvaluationException wrong) {
            throw new EvaluationException("compilation failed: " + wrong.getMessage());
        }
        // As in Kubernetes, a message can't ask the authorizer.
        if (required == ResultType.TEXT
                && tree.getReferenceMap().values().stream()
                        .anyMatch(each -> each.name().matches("authorizer(\\.requestResource)?"))) {
            throw new EvaluationException(
                    "compilation failed: undeclared reference to 'authorizer'");
        }
        RequestExpressions.requireType(tree.getResultType(), required);
    }

    /// @throws EvaluationException with the errors of the compiler
    CelType type(String expression) throws EvaluationException {
        return compile(expression).getResultType();
    }

    private CelAbstractSyntaxTree compile(String expression) throws EvaluationException {
        try {
            return language.compile(expression).getAst();
        } catch (CelValidationException wrong) {
            throw new EvaluationException(CelLanguage.problem(language, expression, wrong));
        }
    }

    private CelTypeProvider types(ImmutableMap<String, CelType> own) {
        return new CelTypeProvider.CombinedCelTypeProvider(
                ImmutableList.<CelTypeProvider>builder()
                        .add(RequestTypes.provider(), new SchemaTypes.Known(own))
                        .addAll(providers)
                        .build());
    }
}
