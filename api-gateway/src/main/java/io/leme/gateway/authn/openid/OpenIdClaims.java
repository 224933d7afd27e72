package io.leme.gateway.authn.openid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.AccessRuleException;
import io.leme.gateway.authn.User;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What the ID tokens of an issuer have to say, and who their users are.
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
        JsonNode audience = payload.path("aud");
        Stream<JsonNode> named = audience.isArray() ? audience.valueStream() : Stream.of(audience);
        if (named.noneMatch(each -> each.isTextual() && audiences.contains(each.asText()))) {
            throw new AccessRuleException("the ID token is for others");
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

    /// Has the empty fields too, so that rules need not test for them.
    private static ObjectNode userInfo(User user) {
        ObjectNode info = JsonNodeFactory.instance.objectNode();
        user.groups().forEach(info.putArray("groups")::add);
        ObjectNode extra = info.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
        return info.put("username", user.name()).put("uid", user.uid());
    }
}
