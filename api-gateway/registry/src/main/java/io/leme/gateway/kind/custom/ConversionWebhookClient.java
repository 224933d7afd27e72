package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.webhook.ConfiguredWebhook;
import io.leme.gateway.webhook.WebhookCallException;
import io.leme.gateway.webhook.WebhookConnections;
import io.leme.machinery.backend.SimulatedWebhook;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.random.RandomGenerator;

/// The client of a conversion webhook: posts a `ConversionReview` over HTTPS, and gets the same
/// objects back in the requested version.
///
/// Threads: any; callers block.
final class ConversionWebhookClient {
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final long MAX_ANSWER_BYTES = 256L * 1024 * 1024;
    private static final String REVIEW = "ConversionReview";
    private static final String GROUP = "apiextensions.k8s.io/";

    private final String kind;
    private final String reviewVersion;
    private final ConfiguredWebhook webhook;
    private final RandomGenerator random;

    /// @param kind for error messages
    /// @param conversion the `webhook` of the definition; if it is invalid, each conversion fails
    /// @param random generates request UIDs
    ConversionWebhookClient(
            String kind,
            WebhookConnections connections,
            JsonNode conversion,
            RandomGenerator random) {
        this.kind = kind;
        this.reviewVersion = reviewVersion(conversion.path("conversionReviewVersions"));
        JsonNode clientConfig = conversion.path("clientConfig");
        this.webhook = new ConfiguredWebhook(connections, clientConfig, MAX_ANSWER_BYTES);
        this.random = random;
    }

    /// The first version that both sides know. Kubernetes has the same two, with the same content.
    private static String reviewVersion(JsonNode versions) {
        return versions.valueStream()
                .map(each -> each.asText(""))
                .filter(each -> each.equals("v1") || each.equals("v1beta1"))
                .findFirst()
                .orElse("v1");
    }

    /// @param objects must not be modified
    /// @param apiVersion the requested version
    /// @return the converted objects in the same order
    /// @throws ApiException InternalError if the webhook fails
    List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion) {
        String uid = new UUID(random.nextLong(), random.nextLong()).toString();
        ObjectNode review = JsonNodeFactory.instance.objectNode();
        review.put("kind", REVIEW).put("apiVersion", GROUP + reviewVersion);
        ObjectNode request = review.putObject("request");
        request.put("uid", uid).put("desiredAPIVersion", apiVersion);
        request.putArray("objects").addAll(objects);

        JsonNode response = post(review).path("response");
        // Answers of v1beta1 need no uid.
        if (reviewVersion.equals("v1") && !response.path("uid").asText("").equals(uid)) {
            throw failed("it answered another request");
        }
        JsonNode result = response.path("result");
        if (!result.path("status").asText("").equals("Success")) {
            throw failed(result.path("message").asText("it gave no reason"));
        }
        return converted(objects, response.path("convertedObjects"), apiVersion);
    }

    private List<ObjectNode> converted(
            List<ObjectNode> objects, JsonNode answered, String apiVersion) {
        if (answered.size() != objects.size()) {
            throw failed(
                    "webhook returned %d objects, expected %d"
                            .formatted(answered.size(), objects.size()));
        }
        List<ObjectNode> converted = new ArrayList<>();
        for (int i = 0; i < objects.size(); i++) {
            converted.add(checked(objects.get(i), answered.get(i), apiVersion));
        }
        return converted;
    }

    /// Checks a converted object. Of the metadata, the webhook may change only labels and
    /// annotations.
    private ObjectNode checked(ObjectNode sent, JsonNode answered, String apiVersion) {
        if (!(answered instanceof ObjectNode object)
                || !object.path("apiVersion").asText("").equals(apiVersion)
                || !object.path("kind").equals(sent.path("kind"))) {
            throw failed("webhook returned an object that is not of " + apiVersion);
        }
        JsonNode before = sent.path("metadata");
        JsonNode after = object.path("metadata");
        for (String field : List.of("name", "namespace", "uid")) {
            if (!after.path(field).asText("").equals(before.path(field).asText(""))) {
                throw failed("webhook changed metadata." + field);
            }
        }
        ObjectNode metadata = before.deepCopy();
        for (String field : List.of("labels", "annotations")) {
            if (after.path(field).isObject()) {
                requireValidChanges(field, before.path(field), after.get(field));
                metadata.set(field, after.get(field));
            } else {
                metadata.remove(field);
            }
        }
        object.set("metadata", metadata);
        return object;
    }

    /// Validation does not see what a conversion adds to the labels or annotations.
    private void requireValidChanges(String field, JsonNode before, JsonNode after) {
        boolean labels = field.equals("labels");
        for (Map.Entry<String, JsonNode> each : after.properties()) {
            String key = each.getKey();
            JsonNode value = each.getValue();
            boolean valid =
                    value.equals(before.get(key))
                            || (value.isTextual()
                                    && NameRules.qualifiedName(
                                                    labels ? key : key.toLowerCase(Locale.ROOT))
                                            .isEmpty()
                                    && (!labels || NameRules.labelValue(value.asText()).isEmpty()));
            if (!valid) {
                throw failed("webhook returned invalid metadata." + field + "[" + key + "]");
            }
        }
    }

    private JsonNode post(ObjectNode review) {
        try {
            return webhook.post(
                    new SimulatedWebhook.Call(
                            SimulatedWebhook.CONVERSION_NAME,
                            SimulatedWebhook.Phase.CONVERSION,
                            review,
                            LONGEST),
                    "");
        } catch (WebhookCallException failure) {
            throw failed(String.valueOf(failure.getMessage()));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("the conversion was interrupted");
        }
    }

    private ApiException failed(String why) {
        return ApiErrors.internal("conversion webhook for " + kind + " failed: " + why);
    }
}
