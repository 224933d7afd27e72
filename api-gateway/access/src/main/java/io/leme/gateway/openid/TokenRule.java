package io.leme.gateway.openid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.authn.AccessRuleException;

/// A condition that the claims of a token, or its user, have to meet.
///
/// @param message the reason of the refusal
public record TokenRule(AccessExpression condition, String message) {
    /// Requires that a claim is this text.
    public static TokenRule requiredClaim(String claim, String value) {
        return new TokenRule(
                claims -> BooleanNode.valueOf(value.equals(claims.path(claim).textValue())),
                "required claim " + claim + " value does not match");
    }

    void require(JsonNode variable) throws AccessRuleException {
        if (!condition.test(variable)) {
            throw new AccessRuleException(message);
        }
    }
}
