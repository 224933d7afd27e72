package io.leme.gateway.openid;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.authn.AccessRuleException;
import io.leme.machinery.meta.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Maps the claims of a token to a user.
///
/// @param extra by the keys that the user gets
public record UserMapping(
        Attribute name,
        Optional<Attribute> uid,
        Optional<Attribute> groups,
        Map<String, Attribute> extra) {
    private static final String CREDENTIAL_ID = "authentication.kubernetes.io/credential-id";

    /// An attribute of the user.
    ///
    /// @param prefix is put before each value
    public record Attribute(AccessExpression source, String prefix) {
        /// The value of a claim.
        public static Attribute ofClaim(String claim, String prefix) {
            return new Attribute(new NamedClaim(claim), prefix);
        }

        private String text(String what, JsonNode claims) throws AccessRuleException {
            JsonNode value = source.evaluate(claims);
            if (!value.isTextual()) {
                throw new AccessRuleException(what + " must be a string");
            }
            return value.asText().isEmpty() ? "" : prefix + value.asText();
        }

        /// None, one or several texts, without empty ones.
        private List<String> texts(String what, JsonNode claims) throws AccessRuleException {
            JsonNode value = source.evaluate(claims);
            if (value.isNull() || value.isMissingNode()) {
                return List.of();
            }
            List<String> texts = new ArrayList<>();
            for (JsonNode each : value.isArray() ? value : List.of(value)) {
                if (!each.isTextual()) {
                    throw new AccessRuleException(what + " must be a string or a list of strings");
                }
                if (!each.asText().isEmpty()) {
                    texts.add(prefix + each.asText());
                }
            }
            return texts;
        }
    }

    private record NamedClaim(String name) implements AccessExpression {
        @Override
        public JsonNode evaluate(JsonNode claims) {
            return claims.path(name);
        }
    }

    public UserMapping {
        extra = Map.copyOf(extra);
    }

    /// The user, which is not yet in the group of authenticated users.
    User user(JsonNode claims) throws AccessRuleException {
        String userName = name.text("username", claims);
        if (userName.isEmpty()) {
            throw new AccessRuleException("empty username is not allowed");
        }
        JsonNode verified = claims.path("email_verified");
        if (name.source().equals(new NamedClaim("email"))
                && !verified.isMissingNode()
                && !verified.booleanValue()) {
            throw new AccessRuleException("email not verified");
        }
        SortedMap<String, List<String>> more = new TreeMap<>();
        for (Map.Entry<String, Attribute> each : extra.entrySet()) {
            more.put(each.getKey(), each.getValue().texts(each.getKey(), claims));
        }
        more.values().removeIf(List::isEmpty);
        JsonNode id = claims.path("jti");
        if (id.isTextual() && !id.asText().isEmpty()) {
            more.put(CREDENTIAL_ID, List.of("JTI=" + id.asText()));
        }
        return new User(
                userName,
                uid.isPresent() ? uid.get().text("uid", claims) : "",
                groups.isPresent() ? groups.get().texts("groups", claims) : List.of(),
                more);
    }
}
