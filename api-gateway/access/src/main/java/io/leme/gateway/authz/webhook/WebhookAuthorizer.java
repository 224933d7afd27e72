package io.leme.gateway.authz.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.authn.AccessRuleException;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.webhook.ReviewCache;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.gateway.webhook.WebhookCallException;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends actions to a webhook as SubjectAccessReviews.
///
/// @param authorizedTtl of cached answers that allow; zero to cache none
/// @param unauthorizedTtl of other answers
/// @param conditions the webhook is asked if all are true
/// @param failureDenies whether no further authorizer is asked after a failure
public record WebhookAuthorizer(
        ReviewWebhook webhook,
        ReviewCache cache,
        Duration authorizedTtl,
        Duration unauthorizedTtl,
        List<AccessExpression> conditions,
        boolean failureDenies)
        implements Authorizer {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookAuthorizer.class);

    public WebhookAuthorizer {
        conditions = List.copyOf(conditions);
    }

    @Override
    public Decision decide(User user, Action action) {
        ObjectNode spec = AccessReviewSpec.of(user, action);
        try {
            return matches(spec) ? decision(status(spec)) : new Decision.NoOpinion("");
        } catch (WebhookCallException | AccessRuleException failure) {
            LOG.warn("An authorization webhook failed: {}", failure.getMessage());
            return new Decision.Failed(String.valueOf(failure.getMessage()), failureDenies);
        }
    }

    /// A condition that is false outweighs those that fail.
    private boolean matches(ObjectNode spec) throws AccessRuleException {
        AccessRuleException failure = null;
        for (AccessExpression each : conditions) {
            try {
                if (!each.test(spec)) {
                    return false;
                }
            } catch (AccessRuleException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return true;
    }

    private JsonNode status(ObjectNode spec) throws WebhookCallException {
        Optional<JsonNode> cached = cache.find(spec);
        if (cached.isPresent()) {
            return cached.get();
        }
        JsonNode status =
                webhook.status(
                        "authorization.k8s.io",
                        "SubjectAccessReview",
                        AccessReviewSpec.inVersion(spec, webhook.version()));
        for (String field : List.of("allowed", "denied")) {
            if (status.hasNonNull(field) && !status.path(field).isBoolean()) {
                throw new WebhookCallException(
                        "status." + field + " of the response is not a boolean");
            }
        }
        cache.add(
                spec,
                status,
                status.path("allowed").booleanValue() ? authorizedTtl : unauthorizedTtl);
        return status;
    }

    private static Decision decision(JsonNode status) {
        boolean allowed = status.path("allowed").booleanValue();
        String reason = status.path("reason").asText("");
        if (!status.path("denied").booleanValue()) {
            return allowed ? new Decision.Allowed(reason) : new Decision.NoOpinion(reason);
        }
        return allowed
                ? new Decision.Failed(
                        "webhook subject access review returned both allow and deny response", true)
                : new Decision.Denied(reason);
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        return List.of();
    }

    @Override
    public List<String> rulesErrors(User user) {
        return List.of("webhook authorizer does not support user rule resolution");
    }
}
