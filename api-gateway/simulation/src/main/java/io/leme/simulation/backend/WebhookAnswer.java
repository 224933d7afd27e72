package io.leme.simulation.backend;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.machinery.backend.SimulatedWebhook;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.simulation.config.AnnotationMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// How a simulated webhook answers, by the annotation `webhook`.
sealed interface WebhookAnswer {
    String ANNOTATION = SimulationKeys.PREFIX + "webhook";

    /// @param patch a list of JSON patch operations, or a missing node
    record Allow(JsonNode patch, List<String> warnings) implements WebhookAnswer {}

    record Deny(String message, List<String> warnings) implements WebhookAnswer {}

    record Fail(String message) implements WebhookAnswer {}

    record TimeOut() implements WebhookAnswer {}

    /// Reads one answer for all webhooks, or a map of answers by their names. There a key that ends
    /// in `*` matches as a prefix, and the longest match wins.
    ///
    /// @return empty if the map has none for this webhook
    /// @throws IllegalArgumentException with the reason if the text is not valid
    static Optional<WebhookAnswer> find(String text, String webhook) {
        JsonNode value = Parser.read(text);
        if (value.propertyStream().map(Map.Entry::getKey).noneMatch(Parser::isWebhookName)) {
            return Optional.of(Parser.answer(value));
        }
        Map<String, WebhookAnswer> answers = new HashMap<>();
        value.forEachEntry((key, each) -> {
            if (!Parser.isWebhookName(key)) {
                throw new IllegalArgumentException(key + " is not the name of a webhook");
            }
            answers.put(key, Parser.answer(each));
        });
        return AnnotationMap.matchingKey(value, List.of(webhook)).map(answers::get);
    }

    /// Loaded with the first annotation.
    final class Parser {
        private static final YAMLMapper YAML = new YAMLMapper();
        private static final List<String> FIELDS = List.of("deny", "fail", "patch", "warnings");
        private static final String BY_ANNOTATION = "as the annotation " + ANNOTATION + " says";

        private Parser() {}

        private static JsonNode read(String text) {
            try {
                return YAML.readTree(text);
            } catch (JacksonException e) {
                throw new IllegalArgumentException(e.getOriginalMessage(), e);
            }
        }

        /// Kubernetes requires dots in the name of an admission webhook.
        private static boolean isWebhookName(String key) {
            return key.contains(".")
                    || key.endsWith("*")
                    || key.equals(SimulatedWebhook.CONVERSION_NAME);
        }

        private static WebhookAnswer answer(JsonNode value) {
            if (value.isObject()) {
                return ofFields(value);
            }
            return switch (value.asText("")) {
                case "allow" -> new Allow(MissingNode.getInstance(), List.of());
                case "deny" -> new Deny(BY_ANNOTATION, List.of());
                case "fail" -> new Fail("it fails, " + BY_ANNOTATION);
                case "timeout" -> new TimeOut();
                default ->
                        throw new IllegalArgumentException(
                                "an answer must be allow, deny, fail, timeout, or a map of "
                                        + FIELDS);
            };
        }

        private static WebhookAnswer ofFields(JsonNode fields) {
            fields.forEachEntry((key, _) ->
                    require(FIELDS.contains(key), "the field " + key + " is none of " + FIELDS));
            require(
                    Stream.of("deny", "fail", "patch").filter(fields::has).count() <= 1,
                    "deny, fail and patch exclude each other");
            JsonNode given = fields.path("warnings");
            List<String> warnings =
                    (given.isArray() || given.isMissingNode()
                                    ? given.valueStream()
                                    : Stream.of(given))
                            .map(each -> text(each, "a warning"))
                            .toList();
            if (fields.has("fail")) {
                return new Fail(text(fields.path("fail"), "fail"));
            }
            if (fields.has("deny")) {
                return new Deny(text(fields.path("deny"), "deny"), warnings);
            }
            JsonNode patch = fields.path("patch");
            require(patch.isMissingNode() || patch.isArray(), "patch must be a list of operations");
            return new Allow(patch, warnings);
        }

        private static String text(JsonNode value, String what) {
            require(value.isTextual(), what + " must be a text");
            return value.asText();
        }

        private static void require(boolean valid, String otherwise) {
            if (!valid) {
                throw new IllegalArgumentException(otherwise);
            }
        }
    }
}
