package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.cel.CelValidator;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.ScaleView;
import io.leme.gateway.registry.SubresourceView;
import io.leme.machinery.codec.fields.ReplicasOwners;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The strategy of one version of a custom kind. Updates must name the `resourceVersion` that they
/// are based on.
///
/// Threads: any.
final class CustomResourceStrategy implements ResourceStrategy {
    private static final String STATUS = "status";
    private static final String OWNERS = "managedFields";

    private final CustomResourceDefinitionVersion version;
    private final ResourceDefinition definition;
    private final Optional<SubresourceView> scale;
    private final LongSupplier nanoClock;
    private final SchemaDefaults defaults;
    private final boolean hasRules;

    /// Compiled on first use, because most kinds are served more often than they are written.
    /// Racing threads compile equal ones.
    private volatile @Nullable CelValidator rules;

    /// @param nanoClock limits the evaluation time of validation rules
    CustomResourceStrategy(
            CustomResourceDefinitionVersion version, SettledParts settled, LongSupplier nanoClock) {
        this.version = version;
        this.nanoClock = nanoClock;
        this.defaults = new SchemaDefaults(version.openApi(), settled);
        this.hasRules = version.hasRules();
        this.definition = version.definition();
        this.scale =
                version.scale().isObject()
                        ? Optional.of(new CustomScaleView(scale(version)))
                        : Optional.empty();
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public void defaults(ObjectNode object) {
        defaults.applyCharged(object);
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        if (version.hasStatus()) {
            object.remove(STATUS);
        }
    }

    /// With a status subresource, writes to it change only the status, and other writes never
    /// change the status.
    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode current, String subresource) {
        if (!version.hasStatus()) {
            return;
        }
        if (subresource.equals(STATUS)) {
            JsonNode status = object.path(STATUS);
            JsonNode owners = object.path("metadata").path(OWNERS);
            object.removeAll();
            object.setAll(current.deepCopy());
            replace(object, STATUS, status);
            replace(ObjectMeta.of(object).writable(), OWNERS, owners);
        } else {
            replace(object, STATUS, current.path(STATUS).deepCopy());
        }
    }

    @Override
    public List<List<String>> ownableFields(String subresource) {
        return List.of(subresource.equals(STATUS) ? List.of("f:" + STATUS) : List.of());
    }

    /// @param value a missing node removes the field
    private static void replace(ObjectNode object, String field, JsonNode value) {
        if (value.isMissingNode()) {
            object.remove(field);
        } else {
            object.set(field, value);
        }
    }

    @Override
    public List<FieldError> validate(ObjectNode object) {
        return problems(object, null);
    }

    @Override
    public List<FieldError> validateReplacement(ObjectNode object, ObjectNode current) {
        return problems(object, current);
    }

    /// Validates the schema first, and the rules only if the values have the right types.
    private List<FieldError> problems(ObjectNode object, @Nullable ObjectNode current) {
        // As in Kubernetes, a write of the status is not refused for fields that it can't change.
        boolean statusOnly =
                current != null
                        && version.hasStatus()
                        && !object.path(STATUS).equals(current.path(STATUS));
        JsonNode schema =
                statusOnly
                        ? JsonNodeFactory.instance
                                .objectNode()
                                .set("properties", version.openApi().path("properties"))
                        : version.openApi();
        List<FieldError> errors = new ArrayList<>(SchemaValidation.check(object, current, schema));
        if (!statusOnly) {
            checkReplicas(version.scale().path("specReplicasPath").asText(""), object, errors);
        }
        checkReplicas(version.scale().path("statusReplicasPath").asText(""), object, errors);
        checkSelector(object, current, errors);
        // As in Kubernetes, an object from before a list had its type may get more duplicates.
        if (current != null
                && errors.stream().anyMatch(CustomResourceStrategy::isDuplicate)
                && SchemaValidation.check(current, null, version.openApi()).stream()
                        .anyMatch(CustomResourceStrategy::isDuplicate)) {
            errors.removeIf(CustomResourceStrategy::isDuplicate);
        }
        if (!hasRules) {
            return errors;
        }
        if (errors.stream().noneMatch(CustomResourceStrategy::blocks)) {
            errors.addAll(rules().check(object, current, nanoClock));
        } else {
            errors.add(
                    FieldError.invalid(
                            "<nil>",
                            new FieldError.Verbatim("null"),
                            "some validation rules were not checked because the object was invalid;"
                                    + " correct the existing errors to complete validation"));
        }
        return errors;
    }

    /// Scales show the replicas as a 32-bit number.
    ///
    /// @param path of the replicas; empty without a scale subresource
    private static void checkReplicas(String path, ObjectNode object, List<FieldError> errors) {
        if (path.isEmpty()) {
            return;
        }
        JsonNode value = object;
        String reached = "";
        for (String name : names(path)) {
            if (value.isMissingNode() || value.isNull()) {
                return;
            }
            reached += "." + name;
            if (!value.isObject()) {
                errors.add(wrongType(path, reached, value, "map[string]interface{}", 0));
                return;
            }
            value = value.path(name);
        }
        if (!value.isMissingNode() && !value.isIntegralNumber()) {
            errors.add(wrongType(path, path, value, "int64", 0));
            return;
        }
        long replicas = value.asLong(0);
        if (replicas < 0) {
            errors.add(FieldError.invalid(path, replicas, "should be a non-negative integer"));
        } else if (replicas > Integer.MAX_VALUE) {
            errors.add(
                    FieldError.invalid(
                            path,
                            replicas,
                            "should be less than or equal to " + Integer.MAX_VALUE));
        }
    }

    /// Scales show the selector as a text. Another value that is stored already may stay.
    private void checkSelector(
            ObjectNode object, @Nullable ObjectNode current, List<FieldError> errors) {
        String path = version.scale().path("labelSelectorPath").asText("");
        if (path.isEmpty()) {
            return;
        }
        JsonNode value = JsonFields.at(object, names(path));
        boolean stored = current != null && value.equals(JsonFields.at(current, names(path)));
        if (!stored && !value.isMissingNode() && !value.isTextual()) {
            errors.add(wrongType(path, path, value, "string", ""));
        }
    }

    /// @param zero of the expected type, which Kubernetes shows as the value
    private static FieldError wrongType(
            String path, String reached, JsonNode value, String expected, Object zero) {
        return FieldError.invalid(
                path,
                zero,
                "%s accessor error: %s is of the type %s, expected %s"
                        .formatted(reached, GoText.map(value), GoText.type(value), expected));
    }

    private static boolean isDuplicate(FieldError error) {
        return error.type() == FieldError.Type.DUPLICATE;
    }

    private static boolean blocks(FieldError error) {
        return switch (error.type()) {
            case NOT_SUPPORTED, REQUIRED, TOO_LONG, TOO_MANY, TYPE_INVALID -> true;
            case INVALID, DUPLICATE, FORBIDDEN, NOT_FOUND, INTERNAL -> false;
        };
    }

    private CelValidator rules() {
        CelValidator known = rules;
        if (known == null) {
            known = CelValidator.compile(version.openApi());
            rules = known;
        }
        return known;
    }

    @Override
    public boolean countsGenerations() {
        return true;
    }

    @Override
    public List<String> fieldsOutsideGeneration() {
        return version.hasStatus() ? List.of("metadata", STATUS) : List.of("metadata");
    }

    @Override
    public boolean isDefaultedOnRead() {
        return true;
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public Optional<SubresourceView> view(String subresource) {
        return subresource.equals("scale") ? scale : Optional.empty();
    }

    private static ScaleView scale(CustomResourceDefinitionVersion version) {
        JsonNode scale = version.scale();
        String selector = scale.path("labelSelectorPath").asText("");
        return new ScaleView(
                names(scale.path("specReplicasPath").asText("")),
                names(scale.path("statusReplicasPath").asText("")),
                object ->
                        selector.isEmpty() ? "" : JsonFields.at(object, names(selector)).asText(""),
                new ReplicasOwners(replicasPaths(version)));
    }

    /// The path of the replicas field in each version of the kind; versions without a scale
    /// subresource use the path of `version`.
    private static Map<String, List<String>> replicasPaths(
            CustomResourceDefinitionVersion version) {
        Map<String, List<String>> paths = new HashMap<>();
        for (CustomResourceDefinitionVersion each : version.all()) {
            JsonNode scale = each.scale().isObject() ? each.scale() : version.scale();
            paths.put(
                    each.groupVersion().toString(),
                    names(scale.path("specReplicasPath").asText("")));
        }
        return paths;
    }

    private static List<String> names(String path) {
        return Arrays.asList((path.startsWith(".") ? path.substring(1) : path).split("\\."));
    }

    /// The scale of a custom object, whose desired replicas may be absent. That is not zero: such a
    /// scale can't be read, and a write has to set them, as in kube-apiserver.
    private record CustomScaleView(ScaleView scale) implements SubresourceView {
        /// Stands for absent replicas during a patch.
        private static final int ABSENT = Integer.MIN_VALUE;

        @Override
        public ObjectNode show(ObjectNode object) {
            return scale.show(object);
        }

        @Override
        public ObjectNode read(ObjectNode object) {
            if (!hasReplicas(object)) {
                throw ApiErrors.internal(field() + " does not exist");
            }
            return show(object);
        }

        @Override
        public ObjectNode beforeWrite(ObjectNode object) {
            ObjectNode view = show(object);
            if (!hasReplicas(object)) {
                view.withObjectProperty("spec").put("replicas", ABSENT);
            }
            return view;
        }

        @Override
        public void write(ObjectNode view, ObjectNode object) {
            if (view.at("/spec/replicas").asInt(0) == ABSENT) {
                throw ApiErrors.badRequest(field() + " cannot be empty");
            }
            scale.write(view, object);
        }

        @Override
        public ArrayNode owners(ObjectNode object) {
            return scale.owners(object);
        }

        @Override
        public void writeOwners(JsonNode owners, ObjectNode object, String apiVersion) {
            scale.writeOwners(owners, object, apiVersion);
        }

        private boolean hasReplicas(ObjectNode object) {
            return JsonFields.at(object, scale.specPath()).isNumber();
        }

        private String field() {
            return "the spec replicas field "
                    + GoText.quoted("." + String.join(".", scale.specPath()));
        }
    }
}
