package io.leme.gateway.kind.apiextensions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.cel.CelValidator;
import io.leme.gateway.cel.DefinitionRuleValidation;
import io.leme.gateway.kind.custom.CustomResourceDefinitionCondition;
import io.leme.gateway.kind.custom.CustomResourceDefinitionFinalizer;
import io.leme.gateway.kind.custom.SchemaDefaults;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.FieldError;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Custom resource definitions: defaults of their names, and the validation of their schemas and
/// webhooks.
///
/// @param clock for the times of conditions
public record CustomResourceDefinitionRules(InstantSource clock) implements KindRules {
    private static final String SCHEMA = "/schema/openAPIV3Schema";

    @Override
    public void defaults(ObjectNode definition) {
        String kind = definition.at("/spec/names/kind").asText("");
        if (!(definition.at("/spec/names") instanceof ObjectNode names) || kind.isEmpty()) {
            return;
        }
        if (!names.has("singular")) {
            names.put("singular", kind.toLowerCase(Locale.ROOT));
        }
        if (!names.has("listKind")) {
            names.put("listKind", kind + "List");
        }
    }

    @Override
    public void prepareForCreate(ObjectNode definition) {
        String plural =
                isFromTestLibrary(definition) ? definition.at("/spec/names/plural").asText("") : "";
        definition
                .withObjectProperty("status")
                .putObject("acceptedNames")
                .put("plural", plural)
                .put("kind", "");
        addStoredVersion(definition);
    }

    /// A new definition has no accepted names, but released versions of the test library read the
    /// plural there. Their field manager comes from the user agent of the JDK's HTTP client.
    private static boolean isFromTestLibrary(ObjectNode definition) {
        return definition
                .at("/metadata/managedFields")
                .valueStream()
                .anyMatch(entry -> entry.path("manager").asText("").equals("Java-http-client"));
    }

    @Override
    public void prepareForUpdate(ObjectNode definition, ObjectNode current, String subresource) {
        if (subresource.isEmpty()) {
            addStoredVersion(definition);
        }
    }

    @Override
    public void prepareForDelete(ObjectNode definition) {
        addFinalizer(definition);
        CustomResourceDefinitionCondition.DELETION_PENDING.setIn(definition, clock.instant());
    }

    private static void addFinalizer(ObjectNode definition) {
        ObjectMeta meta = ObjectMeta.of(definition);
        List<String> finalizers = new ArrayList<>(meta.finalizers());
        if (!finalizers.contains(CustomResourceDefinitionFinalizer.NAME)) {
            finalizers.add(CustomResourceDefinitionFinalizer.NAME);
            meta.setFinalizers(finalizers);
        }
    }

    private static void addStoredVersion(ObjectNode definition) {
        ObjectNode status = definition.withObjectProperty("status");
        ArrayNode stored = status.withArrayProperty("storedVersions");
        for (JsonNode version : definition.at("/spec/versions")) {
            JsonNode name = version.path("name");
            boolean known = false;
            for (JsonNode each : stored) {
                known |= each.equals(name);
            }
            if (version.path("storage").asBoolean(false) && !known) {
                stored.add(name);
            }
        }
    }

    @Override
    public void validate(ValidatedField definition) {
        validate(definition.tree(), Set.of(), definition.errors());
    }

    /// @param accepted schemas that passed validation before and are not validated again
    private static void validate(
            ObjectNode definition, Set<JsonNode> accepted, List<FieldError> errors) {
        String name = ObjectMeta.of(definition).name();
        String wanted =
                definition.at("/spec/names/plural").asText("")
                        + "."
                        + definition.at("/spec/group").asText("");
        if (!name.equals(wanted)) {
            errors.add(
                    FieldError.invalid(
                            "metadata.name", name, "must be spec.names.plural+\".\"+spec.group"));
        }
        CustomResourceDefinitionValidation.check(
                ValidatedField.root(definition, errors).at("spec"));
        checkVersions(definition.at("/spec/versions"), accepted, errors);
    }

    /// The path of a schema in errors: a schema that all versions share belongs to the definition
    /// itself.
    private static boolean haveSameSchema(JsonNode versions) {
        JsonNode first = versions.path(0).at(SCHEMA);
        return versions.valueStream().allMatch(each -> each.at(SCHEMA).equals(first));
    }

    private static String schemaPath(boolean shared, int index) {
        return shared
                ? "spec.validation.openAPIV3Schema"
                : "spec.versions[" + index + "].schema.openAPIV3Schema";
    }

    /// An accepted schema is not validated again. A definition with a schema that is no longer
    /// valid can still be deleted, and its other fields changed.
    @Override
    public void validateReplacement(ValidatedField definition, ObjectNode current) {
        if (!definition.at("spec").value().equals(current.path("spec"))) {
            Set<JsonNode> accepted = new HashSet<>();
            current.at("/spec/versions").forEach(each -> accepted.add(each.at(SCHEMA)));
            validate(definition.tree(), accepted, definition.errors());
        }
        validateUpdate(definition, current);
    }

    @Override
    public void validateCreate(ValidatedField definition) {
        CustomResourceDefinitionValidation.checkNew(definition);
    }

    @Override
    public void validateUpdate(ValidatedField definition, ObjectNode current) {
        CustomResourceDefinitionValidation.checkUpdate(definition, current);
    }

    private static void checkVersions(
            JsonNode versions, Set<JsonNode> accepted, List<FieldError> errors) {
        boolean shared = haveSameSchema(versions);
        int stored = 0;
        for (int i = 0; i < versions.size(); i++) {
            JsonNode version = versions.get(i);
            stored += version.path("storage").asBoolean(false) ? 1 : 0;
            JsonNode schema = version.at(SCHEMA);
            if (!schema.isObject()) {
                errors.add(
                        FieldError.required("spec.versions[" + i + "].schema.openAPIV3Schema", ""));
            } else {
                if (!accepted.contains(schema)) {
                    StructuralSchemaValidation.check(
                            new ValidatedField(schemaPath(shared, i), schema, errors));
                    errors.addAll(SchemaDefaults.problems(schemaPath(shared, i), schema));
                    errors.addAll(DefinitionRuleValidation.problems(schemaPath(shared, i), schema));
                    if (errors.isEmpty()) {
                        errors.addAll(CelValidator.checkDefaults(schemaPath(shared, i), schema));
                    }
                }
                errors.addAll(
                        DefinitionRuleValidation.selectable(
                                "spec.versions[" + i + "].selectableFields",
                                version.path("selectableFields"),
                                schema));
            }
        }
        if (stored != 1) {
            errors.add(
                    FieldError.invalid(
                            "spec.versions",
                            versions.isEmpty() ? NullNode.instance : versions,
                            "must have exactly one version marked as storage version"));
        }
    }
}
