package io.leme.gateway.openid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.AccessRuleException;
import io.leme.gateway.authn.TokenClaims;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.Set;

/// The required claims of an issuer's ID tokens, and their mapping to users.
///
/// @param audiences a token has to be for one of them
/// @param claimRules are about the payload
/// @param userRules are about the user that the mapping yields
public record OpenIdClaims(
        Set<String> audiences,
        List<TokenRule> claimRules,
        UserMapping mapping,
        List<TokenRule> userRules) {
    public OpenIdClaims {
        audiences = Set.copyOf(audiences);
        claimRules = List.copyOf(claimRules);
        userRules = List.copyOf(userRules);
    }

    /// The user of a token whose signature and time are good.
    User user(JsonNode payload) throws AccessRuleException {
        requireWellFormed(payload);
        if (TokenClaims.audiences(payload).stream().noneMatch(audiences::contains)) {
            throw new AccessRuleException("the ID token is for another audience");
        }
        for (TokenRule each : claimRules) {
            each.require(payload);
        }
        User user = mapping.user(payload);
        for (TokenRule each : userRules) {
            each.require(userInfo(user));
        }
        return User.authenticated(user.name(), user.uid(), user.groups()).with(user.extra());
    }

    /// Checks the standard claims that no rule has to look at, as kube-apiserver does.
    private static void requireWellFormed(JsonNode payload) throws AccessRuleException {
        for (String name : List.of("sub", "nonce", "at_hash")) {
            if (payload.hasNonNull(name) && !payload.path(name).isTextual()) {
                throw new AccessRuleException("the claim " + name + " must be a string");
            }
        }
        var _ = TokenClaims.time(payload, "iat");
        JsonNode names = payload.path("_claim_names");
        JsonNode sources = payload.path("_claim_sources");
        if (payload.hasNonNull("_claim_names")
                && !(names.isObject()
                        && names.valueStream().allMatch(each -> sources.has(each.asText())))) {
            throw new AccessRuleException("a distributed claim has no source");
        }
    }

    /// Has the empty fields too, so that rules need not test for them.
    private static ObjectNode userInfo(User user) {
        ObjectNode info = JsonNodeFactory.instance.objectNode();
        user.groups().forEach(info.putArray("groups")::add);
        ObjectNode extra = info.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
        return info.put("username", user.name()).put("uid", user.uid());
    }
}
