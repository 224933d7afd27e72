package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;

/// Converts the beta versions whose fields are those of `v1`, but mean something else where they
/// are empty.
final class BetaPolicies {
    private static final String SHARES = "nominalConcurrencyShares";
    private static final String KEEPS_ZERO_SHARES =
            "flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares";
    private static final String EMPTY_SELECTOR =
            "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match";
    private static final int WEBHOOK_TIMEOUT_SECONDS = 30;

    private BetaPolicies() {}

    /// An empty selector selected no pod, and selects all in `v1`. Each version writes the other
    /// meaning as a condition on a label that no pod has.
    static ObjectNode disruptionBudget(ObjectNode budget) {
        if (!(budget.at("/spec/selector") instanceof ObjectNode selector)) {
            return budget;
        }
        JsonNode expressions = selector.path("matchExpressions");
        if (selector.path("matchLabels").isEmpty() && expressions.isEmpty()) {
            selector.putArray("matchExpressions")
                    .addObject()
                    .put("key", EMPTY_SELECTOR)
                    .put("operator", "Exists");
        } else if (expressions instanceof ArrayNode list) {
            list.removeIf(each -> each.path("key").asText("").equals(EMPTY_SELECTOR));
        }
        return budget;
    }

    /// Fields that were added after a configuration was stored get the defaults of `v1beta1`.
    static ObjectNode webhooks(ObjectNode configuration) {
        for (ObjectNode webhook : JsonMembers.structures(configuration.path("webhooks"))) {
            webhook.putIfAbsent("failurePolicy", TextNode.valueOf("Ignore"));
            webhook.putIfAbsent("matchPolicy", TextNode.valueOf("Exact"));
            webhook.putIfAbsent("sideEffects", TextNode.valueOf("Unknown"));
            webhook.putIfAbsent("timeoutSeconds", IntNode.valueOf(WEBHOOK_TIMEOUT_SECONDS));
            webhook.putIfAbsent("admissionReviewVersions", webhook.arrayNode().add("v1beta1"));
        }
        return configuration;
    }

    /// No shares meant the default, unless an annotation says otherwise.
    static ObjectNode priorityLevel(ObjectNode level) {
        boolean keepsZero =
                level.at("/metadata/annotations") instanceof ObjectNode annotations
                        && annotations.remove(KEEPS_ZERO_SHARES) != null;
        if (level.at("/spec/limited") instanceof ObjectNode limited) {
            JsonMembers.rename(limited, "assuredConcurrencyShares", SHARES);
            if (limited.path(SHARES).asInt(0) == 0) {
                limited.remove(SHARES);
                if (keepsZero) {
                    limited.put(SHARES, 0);
                }
            }
        }
        return level;
    }
}
