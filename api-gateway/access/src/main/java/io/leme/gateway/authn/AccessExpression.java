package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.JsonNode;

/// A configured expression about the claims of a token, a user or an action. Implementations are
/// thread-safe.
@FunctionalInterface
public interface AccessExpression {
    JsonNode evaluate(JsonNode variable) throws AccessRuleException;

    /// Evaluates a condition.
    default boolean test(JsonNode variable) throws AccessRuleException {
        JsonNode result = evaluate(variable);
        if (!result.isBoolean()) {
            throw new AccessRuleException("expression must return a boolean");
        }
        return result.booleanValue();
    }
}
