package io.leme.gateway.admission.policy;

import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.Expression;
import io.leme.gateway.admission.ExpressionBudget;
import java.util.Map;

/// The variables of a policy's expressions for one request, and their common budget of cost.
///
/// Confined to the thread of the request.
final class PolicyInput {
    private final Map<String, Object> variables;
    private final ExpressionBudget budget = ExpressionBudget.ofRules();

    /// @param request the variables that every policy has; owned by this input from now on
    /// @param defined the expressions of the policy's own variables, by their names
    PolicyInput(Map<String, Object> request, Map<String, Expression> defined) {
        this.variables = request;
        request.put("variables", new PolicyVariables(defined, request, budget));
    }

    /// @param text the expression as written
    Object evaluate(Expression expression, String text) throws EvaluationException {
        requireWithinBudget();
        try {
            return expression.evaluate(variables, budget);
        } catch (EvaluationException failure) {
            throw new EvaluationException(
                    "expression '" + text + "' resulted in error: " + failure.getMessage());
        }
    }

    /// @throws EvaluationException if the expressions have cost too much together
    void requireWithinBudget() throws EvaluationException {
        if (budget.isExhausted()) {
            throw new EvaluationException(ExpressionBudget.EXHAUSTED);
        }
    }
}
