package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// Converts a CustomResourceDefinition of `v1beta1`, which is the version that kube-apiserver
/// stores. There, settings that all versions of a custom kind share appear once in `spec`.
final class BetaDefinitions {
    private static final String COLUMNS = "additionalPrinterColumns";
    private static final String REVIEW_VERSIONS = "conversionReviewVersions";

    private BetaDefinitions() {}

    static ObjectNode convert(ObjectNode definition) {
        ObjectNode spec = definition.withObjectProperty("spec");
        setDefaults(spec);
        JsonMembers.rename(spec, "validation", "schema");
        for (String shared : List.of("schema", "subresources", COLUMNS, "selectableFields")) {
            JsonNode value = spec.remove(shared);
            if (value != null && !value.isNull()) {
                JsonMembers.structures(spec.path("versions"))
                        .forEach(version -> version.set(shared, value.deepCopy()));
            }
        }
        for (JsonNode version : spec.path("versions")) {
            JsonMembers.structures(version.path(COLUMNS))
                    .forEach(column -> JsonMembers.rename(column, "JSONPath", "jsonPath"));
        }
        if (spec.path("conversion") instanceof ObjectNode conversion) {
            convertWebhook(conversion);
        }
        return definition;
    }

    private static void setDefaults(ObjectNode spec) {
        JsonNode only = spec.remove("version");
        if (only != null && spec.path("versions").isEmpty()) {
            spec.putArray("versions")
                    .addObject()
                    .put("name", only.asText())
                    .put("served", true)
                    .put("storage", true);
        }
        if (spec.path("scope").asText("").isEmpty()) {
            spec.put("scope", "Namespaced");
        }
        if (!spec.hasNonNull("preserveUnknownFields")) {
            spec.put("preserveUnknownFields", true);
        }
    }

    private static void convertWebhook(ObjectNode conversion) {
        if (conversion.path("strategy").asText("").equals("Webhook")
                && conversion.path(REVIEW_VERSIONS).isEmpty()) {
            conversion.putArray(REVIEW_VERSIONS).add("v1beta1");
        }
        ObjectNode webhook = conversion.objectNode();
        JsonMembers.move(conversion, "webhookClientConfig", webhook, "clientConfig");
        JsonMembers.move(conversion, REVIEW_VERSIONS, webhook, REVIEW_VERSIONS);
        if (!webhook.isEmpty()) {
            conversion.set("webhook", webhook);
        }
    }
}
