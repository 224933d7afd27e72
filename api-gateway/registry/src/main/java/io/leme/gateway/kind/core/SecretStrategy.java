package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.codec.syntax.JsonSyntax;
import io.leme.machinery.codec.syntax.TreeMeter;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// Secrets: base64 data by key. `stringData` is write-only and merged into `data`.
public final class SecretStrategy implements ResourceStrategy {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String ACCOUNT_ANNOTATION = "kubernetes.io/service-account.name";

    private final ResourceDefinition definition =
            new ResourceDefinitionBuilder(new GroupVersion("", "v1"), "secrets", "Secret")
                    .columns(
                            TableColumn.NAME,
                            TableColumn.text(
                                    "Type",
                                    "Used to facilitate programmatic handling of secret data.",
                                    secret -> secret.path("type").asText("")),
                            TableColumn.count(
                                    "Data",
                                    "Number of items in data",
                                    secret -> secret.path("data").size()),
                            TableColumn.AGE)
                    .selectable(List.of(SelectableField.path("type")))
                    .build();

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public void defaults(ObjectNode object) {
        if (object.path("type").asText("").isEmpty()) {
            object.put("type", "Opaque");
        }
        if (object.remove("stringData") instanceof ObjectNode plain && !plain.isEmpty()) {
            ObjectNode data = object.withObjectProperty("data");
            for (Map.Entry<String, JsonNode> entry : plain.properties()) {
                byte[] bytes = entry.getValue().asText("").getBytes(StandardCharsets.UTF_8);
                data.put(entry.getKey(), Base64.getEncoder().encodeToString(bytes));
            }
        }
    }

    @Override
    public List<FieldError> validate(ObjectNode object) {
        return FieldErrors.collect(errors -> {
            DataRules.checkKeys(object, "data", errors);
            if (DataRules.decodedBytes(object.path("data")) > DataRules.MAX_BYTES) {
                errors.add(FieldError.tooLong("data", DataRules.MAX_BYTES));
            }
            checkType(object, errors);
        });
    }

    /// A secret that was stored under weaker rules stays writable.
    @Override
    public List<FieldError> validateReplacement(ObjectNode object, ObjectNode current) {
        List<FieldError> errors = validate(object);
        if (!errors.isEmpty()) {
            FieldErrors.removeKnown(errors, validate(current));
        }
        errors.addAll(validateUpdate(object, current));
        return errors;
    }

    @Override
    public List<FieldError> validateUpdate(ObjectNode object, ObjectNode current) {
        List<FieldError> errors = new ArrayList<>();
        if (!object.path("type").equals(current.path("type"))) {
            errors.add(
                    FieldError.invalid("type", object.path("type").asText(), "field is immutable"));
        }
        DataRules.checkImmutable(object, current, List.of("data"), errors);
        return errors;
    }

    private static void checkType(ObjectNode object, List<FieldError> errors) {
        JsonNode data = object.path("data");
        switch (object.path("type").asText()) {
            case "kubernetes.io/service-account-token" -> {
                if (object.at("/metadata/annotations")
                        .path(ACCOUNT_ANNOTATION)
                        .asText("")
                        .isEmpty()) {
                    errors.add(
                            FieldError.required(
                                    "metadata.annotations[" + ACCOUNT_ANNOTATION + "]", ""));
                }
            }
            case "kubernetes.io/dockercfg" -> requireJson(data, ".dockercfg", errors);
            case "kubernetes.io/dockerconfigjson" -> requireJson(data, ".dockerconfigjson", errors);
            case "kubernetes.io/basic-auth" -> {
                if (!data.has("username") && !data.has("password")) {
                    requireKey(data, "username", errors);
                    requireKey(data, "password", errors);
                }
            }
            case "kubernetes.io/ssh-auth" -> {
                if (data.path("ssh-privatekey").asText("").isEmpty()) {
                    errors.add(FieldError.required("data[ssh-privatekey]", ""));
                }
            }
            case "kubernetes.io/tls" -> {
                requireKey(data, "tls.crt", errors);
                requireKey(data, "tls.key", errors);
            }
            default -> {
                // Other types have no required keys.
            }
        }
    }

    /// The error shows at most one character of the secret data.
    private static void requireJson(JsonNode data, String key, List<FieldError> errors) {
        requireKey(data, key, errors);
        byte[] text = Base64.getMimeDecoder().decode(data.path(key).asText(""));
        new TreeMeter().add(TreeCost.ofJson(text));
        try {
            JSON.readTree(text);
        } catch (IOException unreadable) {
            errors.add(
                    FieldError.invalid(
                            "data[" + key + "]",
                            "<secret contents redacted>",
                            JsonSyntax.problem(text, unreadable)));
        }
    }

    private static void requireKey(JsonNode data, String key, List<FieldError> errors) {
        if (!data.has(key)) {
            errors.add(FieldError.required("data[" + key + "]", ""));
        }
    }
}
