package io.leme.gateway.kind.validation.pod;

import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import java.util.List;
import java.util.Set;

/// Validates the environment variables of containers, and their sources.
final class EnvironmentValidation {
    private static final List<String> VALUE_SOURCES =
            List.of(
                    "fieldRef",
                    "resourceFieldRef",
                    "configMapKeyRef",
                    "secretKeyRef",
                    "fileKeyRef");
    private static final Set<String> FIELDS =
            Set.of(
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.uid",
                    "spec.nodeName",
                    "spec.serviceAccountName",
                    "status.hostIP",
                    "status.hostIPs",
                    "status.podIP",
                    "status.podIPs");
    private static final List<String> RESOURCES =
            List.of(
                    "limits.cpu",
                    "limits.ephemeral-storage",
                    "limits.memory",
                    "requests.cpu",
                    "requests.ephemeral-storage",
                    "requests.memory");

    private EnvironmentValidation() {}

    static void check(ValidatedField container) {
        for (ValidatedField variable : container.at("env").elements()) {
            variable.at("name").validateIfNonEmpty(NameRules::environmentName);
            ValidatedField from = variable.at("valueFrom");
            if (from.isPresent()) {
                valueFrom(from, variable.at("value").isNonEmpty());
            }
        }
        ValidatedField all = container.at("envFrom");
        for (ValidatedField from : all.elements()) {
            from.at("prefix").validateIfNonEmpty(NameRules::environmentName);
            boolean map = from.at("configMapRef").isPresent();
            boolean secret = from.at("secretRef").isPresent();
            for (String source : List.of("configMapRef", "secretRef")) {
                if (from.at(source).isPresent()) {
                    from.at(source).at("name").requireNonEmpty();
                    from.at(source).at("name").validateIfNonEmpty(NameRules::dnsSubdomain);
                }
            }
            if (!map && !secret) {
                all.invalid("", "must specify one of: `configMapRef` or `secretRef`");
            } else if (map && secret) {
                all.invalid("", "may not have more than one field specified at a time");
            }
        }
    }

    private static void valueFrom(ValidatedField from, boolean hasValue) {
        int sources = 0;
        for (String source : VALUE_SOURCES) {
            if (from.at(source).isPresent()) {
                sources++;
                source(from.at(source), source);
            }
        }
        if (sources == 0) {
            from.invalid(
                    "",
                    "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, "
                            + "`secretKeyRef` or `fileKeyRef`");
        } else if (hasValue) {
            from.invalid("", "may not be specified when `value` is not empty");
        } else if (sources > 1) {
            from.invalid("", "may not have more than one field specified at a time");
        }
    }

    private static void source(ValidatedField source, String kind) {
        switch (kind) {
            case "fieldRef" -> field(source, FIELDS);
            case "resourceFieldRef" -> {
                ValidatedField resource = source.at("resource");
                boolean pages =
                        resource.text().startsWith("requests.hugepages-")
                                || resource.text().startsWith("limits.hugepages-");
                if (!resource.isNonEmpty()) {
                    resource.required("");
                } else if (!RESOURCES.contains(resource.text()) && !pages) {
                    resource.notSupported(RESOURCES);
                }
            }
            case "fileKeyRef" -> {
                source.at("volumeName").requireNonEmpty();
                source.at("path").requireNonEmpty();
                source.at("key").requireNonEmpty();
            }
            default -> {
                source.at("name").validate(NameRules::dnsSubdomain);
                source.at("key").requireNonEmpty();
                source.at("key").validateIfNonEmpty(NameRules::dataKey);
            }
        }
    }

    /// @param supported besides single labels and annotations
    static void field(ValidatedField source, Set<String> supported) {
        ValidatedField path = source.at("fieldPath");
        String text = path.text();
        boolean known =
                supported.contains(text)
                        || text.startsWith("metadata.labels['")
                        || text.startsWith("metadata.annotations['");
        if (text.isEmpty()) {
            path.required("");
        } else if (!known) {
            boolean convertible = text.equals("metadata.labels") || text.equals("spec.host");
            if (convertible || FIELDS.contains(text) || text.equals("metadata.annotations")) {
                path.notSupported(supported.stream().sorted().toList());
            } else {
                path.invalid("error converting fieldPath: field label not supported: " + text);
            }
        }
    }
}
