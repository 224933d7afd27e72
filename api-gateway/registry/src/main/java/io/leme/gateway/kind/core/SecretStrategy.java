package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// Secrets: base64 data by key. `stringData` is write-only and merged into `data`.
public final class SecretStrategy implements ResourceStrategy {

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
            RuleTable.check("secret-type", ValidatedField.root(object, errors));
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
}
