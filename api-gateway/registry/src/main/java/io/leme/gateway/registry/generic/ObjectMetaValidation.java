package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Validates the metadata of objects of every kind.
final class ObjectMetaValidation {
    private static final Set<String> STANDARD_FINALIZERS =
            Set.of("kubernetes", "orphan", "foregroundDeletion");
    private static final Set<String> STRICT_GROUPS =
            Set.of(
                    "",
                    "apps",
                    "autoscaling",
                    "batch",
                    "certificates.k8s.io",
                    "discovery.k8s.io",
                    "flowcontrol.apiserver.k8s.io",
                    "networking.k8s.io",
                    "rbac.authorization.k8s.io",
                    "resource.k8s.io",
                    "scheduling.k8s.io",
                    "storage.k8s.io");
    private static final int MAX_ANNOTATION_BYTES = 256 * 1024;

    private ObjectMetaValidation() {}

    static List<FieldError> validate(ObjectMeta meta, ResourceStrategy strategy) {
        return FieldErrors.collect(errors -> {
            checkName(meta, strategy, errors);
            checkNamespace(meta, strategy.definition().namespaced(), errors);
            meta.labels().forEach((key, value) -> checkLabel(key, value, errors));
            checkAnnotations(meta.annotations(), errors);
            checkOwners(meta.metadata().path("ownerReferences"), errors);
            checkFinalizers(meta, errors);
        });
    }

    private static void checkFinalizers(ObjectMeta meta, List<FieldError> errors) {
        for (String finalizer : meta.finalizers()) {
            report("metadata.finalizers", finalizer, NameRules.qualifiedName(finalizer), errors);
        }
        if (meta.finalizers().containsAll(List.of("orphan", "foregroundDeletion"))) {
            errors.add(
                    FieldError.invalid(
                            "metadata.finalizers",
                            meta.metadata().path("finalizers"),
                            "finalizer orphan and foregroundDeletion cannot be both set"));
        }
    }

    /// Checks that an update keeps immutable fields, and adds no finalizer to a terminating object.
    static List<FieldError> validateUpdate(ObjectMeta meta, ObjectMeta current) {
        List<FieldError> errors = new ArrayList<>();
        immutable("metadata.name", meta.name(), current.name(), errors);
        immutable("metadata.namespace", meta.namespace(), current.namespace(), errors);
        immutable("metadata.uid", meta.uid(), current.uid(), errors);
        if (current.isTerminating()) {
            List<String> added = new ArrayList<>(meta.finalizers());
            added.removeAll(new HashSet<>(current.finalizers()));
            if (!added.isEmpty()) {
                errors.add(
                        FieldError.forbidden(
                                "metadata.finalizers",
                                ("no new finalizers can be added if the object is being deleted,"
                                                + " found new finalizers []string{\"%s\"}")
                                        .formatted(String.join("\", \"", added))));
            }
        }
        return errors;
    }

    private static void checkName(
            ObjectMeta meta, ResourceStrategy strategy, List<FieldError> errors) {
        String name = meta.name();
        if (name.isEmpty()) {
            errors.add(FieldError.required("metadata.name", "name or generateName is required"));
            return;
        }
        String generateName = meta.generateName();
        if (!generateName.isEmpty()) {
            String anyName = generateName.endsWith("-") ? generateName + "a" : generateName;
            report("metadata.generateName", generateName, strategy.nameProblems(anyName), errors);
        }
        report("metadata.name", name, strategy.nameProblems(name), errors);
    }

    private static void checkNamespace(
            ObjectMeta meta, boolean namespaced, List<FieldError> errors) {
        String namespace = meta.namespace();
        if (!namespaced) {
            if (!namespace.isEmpty()) {
                errors.add(FieldError.forbidden("metadata.namespace", "not allowed on this type"));
            }
            return;
        }
        if (namespace.isEmpty()) {
            errors.add(FieldError.required("metadata.namespace", ""));
        } else {
            report("metadata.namespace", namespace, NameRules.dnsLabel(namespace), errors);
        }
    }

    private static void checkLabel(String key, String value, List<FieldError> errors) {
        report("metadata.labels", key, NameRules.qualifiedName(key), errors);
        report("metadata.labels", value, NameRules.labelValue(value), errors);
    }

    private static void checkAnnotations(Map<String, String> annotations, List<FieldError> errors) {
        long bytes = 0;
        for (Map.Entry<String, String> annotation : annotations.entrySet()) {
            String key = annotation.getKey();
            bytes += length(key) + length(annotation.getValue());
            report(
                    "metadata.annotations",
                    key,
                    NameRules.qualifiedName(key.toLowerCase(Locale.ROOT)),
                    errors);
        }
        if (bytes > MAX_ANNOTATION_BYTES) {
            errors.add(FieldError.tooLong("metadata.annotations", MAX_ANNOTATION_BYTES));
        }
    }

    private static void checkOwners(JsonNode owners, List<FieldError> errors) {
        List<String> controllers = new ArrayList<>();
        for (int i = 0; i < owners.size(); i++) {
            JsonNode owner = owners.get(i);
            String path = "metadata.ownerReferences[" + i + "]";
            for (String field : List.of("apiVersion", "kind", "name", "uid")) {
                if (owner.path(field).asText("").isEmpty()) {
                    errors.add(FieldError.required(path + "." + field, "must not be empty"));
                }
            }
            String kind = owner.path("apiVersion").asText("") + "/" + owner.path("kind").asText("");
            if (kind.equals("v1/Event")) {
                errors.add(
                        FieldError.invalid(
                                path, owner, "/v1, Kind=Event is disallowed from being an owner"));
            }
            if (owner.path("controller").asBoolean(false)) {
                controllers.add(
                        owner.path("kind").asText("") + "/" + owner.path("name").asText(""));
            }
        }
        for (String other :
                controllers.subList(Math.min(1, controllers.size()), controllers.size())) {
            errors.add(
                    FieldError.invalid(
                            "metadata.ownerReferences",
                            owners,
                            "Only one reference can have Controller set to true. Found \"true\" in"
                                    + " references for %s and %s"
                                            .formatted(controllers.getFirst(), other)));
        }
    }

    /// Refuses an owner's `apiVersion` that names no version, unless the stored object has it too.
    static void checkNewOwners(
            ObjectMeta meta, @Nullable JsonNode current, List<FieldError> errors) {
        Set<String> broken = brokenVersions(meta.metadata());
        if (current != null && !broken.isEmpty()) {
            broken.removeAll(brokenVersions(current.path("metadata")));
        }
        JsonNode owners = meta.metadata().path("ownerReferences");
        for (int i = 0; i < owners.size(); i++) {
            String text = owners.get(i).path("apiVersion").asText("");
            if (broken.contains(text)) {
                errors.add(
                        FieldError.invalid(
                                "metadata.ownerReferences[" + i + "].apiVersion",
                                text,
                                "must be <group>/<version> or <version>"));
            }
        }
    }

    private static Set<String> brokenVersions(JsonNode metadata) {
        Set<String> broken = new TreeSet<>();
        for (JsonNode owner : metadata.path("ownerReferences")) {
            String text = owner.path("apiVersion").asText("");
            if (text.endsWith("/") || text.indexOf('/') != text.lastIndexOf('/')) {
                broken.add(text);
            }
        }
        return broken;
    }

    private static void report(
            String field, String value, List<String> problems, List<FieldError> errors) {
        problems.forEach(problem -> errors.add(FieldError.invalid(field, value, problem)));
    }

    private static void immutable(
            String field, String value, String current, List<FieldError> errors) {
        if (!value.equals(current)) {
            errors.add(FieldError.invalid(field, value, "field is immutable"));
        }
    }

    private static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /// The finalizers of most built-in kinds need a domain, unless Kubernetes defines them.
    ///
    /// @param current null for a new object; its finalizers may stay
    static void checkFinalizerDomains(
            String group, ObjectMeta meta, @Nullable ObjectNode current, List<FieldError> errors) {
        List<String> finalizers = meta.finalizers();
        Set<String> stored =
                current == null || finalizers.isEmpty()
                        ? Set.of()
                        : new HashSet<>(ObjectMeta.of(current).finalizers());
        for (int i = 0; i < finalizers.size(); i++) {
            String name = finalizers.get(i);
            boolean allowed =
                    name.contains("/")
                            || STANDARD_FINALIZERS.contains(name)
                            || !STRICT_GROUPS.contains(group)
                            || stored.contains(name);
            if (!allowed) {
                errors.add(
                        FieldError.invalid(
                                "metadata.finalizers[" + i + "]",
                                name,
                                "name is neither a standard finalizer name nor is it fully"
                                        + " qualified"));
            }
        }
    }

    /// Removes duplicate owner references, and returns a warning to the client.
    static void deduplicateOwners(ObjectNode object, RequestContext context) {
        if (!(ObjectMeta.of(object).metadata().path("ownerReferences") instanceof ArrayNode all)
                || all.size() < 2) {
            return;
        }
        Map<String, JsonNode> distinct = new LinkedHashMap<>();
        Set<String> duplicates = new LinkedHashSet<>();
        for (JsonNode each : all) {
            if (distinct.putIfAbsent(JsonEquality.key(each), each) != null) {
                duplicates.add(each.path("uid").asText(""));
            }
        }
        if (duplicates.isEmpty()) {
            return;
        }
        all.removeAll();
        all.addAll(distinct.values());
        context.warnings()
                .accept(
                        ".metadata.ownerReferences contains duplicate entries; API server dedups"
                                + " owner references in 1.20+, and may reject such requests as"
                                + " early as 1.24; please fix your requests; duplicate UID(s)"
                                + " observed: "
                                + String.join(", ", duplicates));
    }
}
