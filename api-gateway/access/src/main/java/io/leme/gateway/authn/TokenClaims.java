package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the registered claims of a token as Kubernetes does.
public final class TokenClaims {
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");

    private TokenClaims() {}

    /// The claim `aud` of a payload, which is one text or a list of them.
    public static List<String> audiences(JsonNode payload) throws AccessRuleException {
        JsonNode claim = payload.path("aud");
        List<JsonNode> all =
                claim.isArray() || claim.isMissingNode()
                        ? claim.valueStream().toList()
                        : List.of(claim);
        if (!all.stream().allMatch(JsonNode::isTextual)) {
            throw new AccessRuleException("the claim aud must be a string or a list of strings");
        }
        return all.stream().map(JsonNode::asText).toList();
    }

    /// A time in a payload, in seconds since 1970; empty if the claim is absent.
    public static Optional<Long> time(JsonNode payload, String name) throws AccessRuleException {
        JsonNode claim = payload.path(name);
        if (claim.isMissingNode() || claim.isNull()) {
            return Optional.empty();
        }
        if (!claim.isNumber() && !NUMBER.matcher(claim.asText()).matches()) {
            throw new AccessRuleException("the claim " + name + " must be a number");
        }
        return Optional.of((long) claim.asDouble());
    }

    /// When a token stops being valid; [Instant#MAX] if it has no claim `exp`.
    public static Instant expiry(JsonNode payload, long leewaySeconds) throws AccessRuleException {
        long last = Instant.MAX.getEpochSecond() - leewaySeconds;
        return time(payload, "exp")
                .map(exp -> Instant.ofEpochSecond(Math.clamp(exp, 0, last) + leewaySeconds))
                .orElse(Instant.MAX);
    }
}
