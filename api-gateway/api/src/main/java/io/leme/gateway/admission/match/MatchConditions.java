package io.leme.gateway.admission.match;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.Expression;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.admission.ExpressionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// CEL expressions that all have to be true for a webhook or a policy to see a request.
public record MatchConditions(List<Condition> conditions) {
    /// @param text the expression as written, for messages
    record Condition(String text, Expression expression) {}

    /// The result of an evaluation.
    public sealed interface Result {
        /// All conditions are true.
        record Matches() implements Result {}

        /// One of them is false.
        record Excludes() implements Result {}

        /// None is false, but some could not be evaluated.
        record Failed(String why) implements Result {}
    }

    /// @param list the `matchConditions`
    public static MatchConditions compile(JsonNode list, AdmissionExpressions language) {
        List<Condition> conditions = new ArrayList<>();
        for (JsonNode each : list) {
            String text = each.path("expression").asText("");
            conditions.add(new Condition(text, language.compileStored(text, ResultType.BOOLEAN)));
        }
        return new MatchConditions(conditions);
    }

    public boolean isEmpty() {
        return conditions.isEmpty();
    }

    /// @param variables of the request
    public Result evaluate(Map<String, Object> variables) {
        List<String> failures = new ArrayList<>();
        var budget = ExpressionBudget.ofMatchConditions();
        for (Condition each : conditions) {
            try {
                if (Boolean.FALSE.equals(each.expression().evaluate(variables, budget))) {
                    return new Result.Excludes();
                }
            } catch (EvaluationException failure) {
                failures.add(
                        "expression '%s' resulted in error: %s"
                                .formatted(each.text(), failure.getMessage()));
            }
            if (budget.isExhausted()) {
                return new Result.Failed(ExpressionBudget.EXHAUSTED);
            }
        }
        return failures.isEmpty()
                ? new Result.Matches()
                : new Result.Failed(
                        failures.size() == 1 ? failures.getFirst() : failures.toString());
    }
}
