package io.leme.gateway.admission.policy;

import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.Expression;
import io.leme.gateway.admission.ExpressionBudget;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The value of `variables`. As in Kubernetes, each variable is evaluated when it is first used, so
/// one that is not needed neither costs nor fails.
///
/// Confined to the thread of a request.
final class PolicyVariables extends AbstractMap<String, Object> {
    private final Map<String, Expression> expressions;
    private final Map<String, Object> scope;
    private final ExpressionBudget budget;
    private final Map<String, Object> results = new HashMap<>();

    /// Fails the expression that uses a variable.
    private static final class VariableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        VariableException(String name, String why) {
            super(
                    "composited variable \"" + name + "\" fails to evaluate: " + why,
                    null,
                    false,
                    false);
        }
    }

    /// @param scope what the expressions see
    PolicyVariables(
            Map<String, Expression> expressions,
            Map<String, Object> scope,
            ExpressionBudget budget) {
        this.expressions = expressions;
        this.scope = scope;
        this.budget = budget;
    }

    @Override
    public @Nullable Object get(Object key) {
        if (!(key instanceof String name) || !expressions.containsKey(name)) {
            return null;
        }
        if (!results.containsKey(name)) {
            // Only a writer that bypassed validation can have stored a cycle.
            results.put(name, new VariableException(name, "it depends on itself"));
            results.put(name, evaluate(name, expressions.get(name)));
        }
        Object result = results.get(name);
        if (result instanceof VariableException failure) {
            throw failure;
        }
        return result;
    }

    private Object evaluate(String name, Expression expression) {
        if (budget.isExhausted()) {
            return new VariableException(name, ExpressionBudget.EXHAUSTED);
        }
        try {
            return expression.evaluate(scope, budget);
        } catch (EvaluationException failure) {
            return new VariableException(name, String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public int size() {
        return expressions.size();
    }

    @Override
    public Set<Map.Entry<String, Object>> entrySet() {
        Map<String, Object> all = new LinkedHashMap<>();
        expressions.keySet().forEach(name -> all.put(name, get(name)));
        return all.entrySet();
    }
}
