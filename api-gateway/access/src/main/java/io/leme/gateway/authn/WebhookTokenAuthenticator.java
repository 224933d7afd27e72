package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.webhook.ReviewCache;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.gateway.webhook.WebhookCallException;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Sends bearer tokens to a webhook as TokenReviews. Its answers are cached, also those that refuse
/// a token; failed calls and answers with an error are not.
///
/// @param ttl of cached answers
/// @param scope has the audiences of tokens for which the webhook names none
public record WebhookTokenAuthenticator(
        ReviewWebhook webhook, ReviewCache cache, Duration ttl, TokenScope scope)
        implements Authenticator {
    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        if (credentials.bearerToken().isEmpty()) {
            return new AuthenticationResult.Absent();
        }
        List<String> wanted =
                credentials.audiences().isEmpty() ? scope.audiences() : credentials.audiences();
        ObjectNode spec = JsonNodeFactory.instance.objectNode();
        spec.put("token", credentials.bearerToken().get());
        wanted.forEach(spec.putArray("audiences")::add);
        try {
            return result(status(spec), wanted);
        } catch (WebhookCallException failure) {
            return new AuthenticationResult.Refused(
                    "the token webhook failed: " + failure.getMessage(), true);
        }
    }

    private JsonNode status(ObjectNode spec) throws WebhookCallException {
        Optional<JsonNode> cached = cache.find(spec);
        if (cached.isPresent()) {
            return cached.get();
        }
        JsonNode status = webhook.status("authentication.k8s.io", "TokenReview", spec);
        if (!isWellFormed(status)) {
            throw new WebhookCallException("the response is not a TokenReview");
        }
        if (status.path("authenticated").booleanValue()
                || status.path("error").asText("").isEmpty()) {
            cache.add(spec, status, ttl);
        }
        return status;
    }

    /// Whether the fields have their types. A list of groups or audiences that is not understood
    /// must not count as an empty one.
    private static boolean isWellFormed(JsonNode status) {
        JsonNode user = status.path("user");
        JsonNode extra = user.path("extra");
        return isText(user.path("username"))
                && isText(user.path("uid"))
                && isTexts(user.path("groups"))
                && isTexts(status.path("audiences"))
                && (isAbsent(extra) || extra.isObject())
                && extra.valueStream().allMatch(WebhookTokenAuthenticator::isTexts);
    }

    private static boolean isTexts(JsonNode value) {
        return (isAbsent(value) || value.isArray())
                && value.valueStream().allMatch(WebhookTokenAuthenticator::isText);
    }

    private static boolean isText(JsonNode value) {
        return isAbsent(value) || value.isTextual();
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    private AuthenticationResult result(JsonNode status, List<String> wanted) {
        JsonNode user = status.path("user");
        String name = user.path("username").asText("");
        if (!status.path("authenticated").booleanValue() || name.isEmpty()) {
            String error = status.path("error").asText("");
            return error.isEmpty()
                    ? AuthenticationResult.INVALID_TOKEN
                    : new AuthenticationResult.Refused(error, true);
        }
        List<String> named = TextList.of(status.path("audiences"));
        List<String> audiences = scope.matching(wanted, named);
        if (audiences.isEmpty()) {
            return new AuthenticationResult.Refused("the token is for other audiences");
        }
        Map<String, List<String>> extra = new TreeMap<>();
        user.path("extra").forEachEntry((key, values) -> extra.put(key, TextList.of(values)));
        return new AuthenticationResult.Known(
                User.authenticated(
                                name, user.path("uid").asText(""), TextList.of(user.path("groups")))
                        .with(extra),
                audiences);
    }
}
