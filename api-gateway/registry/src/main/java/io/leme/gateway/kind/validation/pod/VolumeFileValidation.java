package io.leme.gateway.kind.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the volumes whose files come from the API. Where Kubernetes leaves an index out of the
/// path of an error, so does this class.
final class VolumeFileValidation {
    private static final Set<String> FIELDS =
            Set.of(
                    "metadata.annotations",
                    "metadata.labels",
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.uid");

    private VolumeFileValidation() {}

    /// The keys of a config map or a secret.
    ///
    /// @param name the field that names the object
    static void keys(ValidatedField source, String name) {
        source.at(name).requireNonEmpty();
        mode(source.at("defaultMode"));
        for (ValidatedField item : source.at("items").elements()) {
            item.at("key").requireNonEmpty();
            file(item);
        }
    }

    static void downward(ValidatedField source) {
        mode(source.at("defaultMode"));
        for (JsonNode item : source.at("items").value()) {
            file(source.with(item));
            if (item.has("fieldRef")) {
                EnvironmentValidation.field(source.with(item).at("fieldRef"), FIELDS);
            } else if (!item.has("resourceFieldRef")) {
                source.required("one of fieldRef and resourceFieldRef is required");
            }
        }
    }

    static void projected(ValidatedField volume) {
        mode(volume.at("defaultMode"));
        Set<String> paths = new HashSet<>();
        for (ValidatedField source : volume.at("sources").elements()) {
            for (String kind : List.of("secret", "configMap")) {
                if (source.at(kind).isPresent()) {
                    keys(source.at(kind), "name");
                }
            }
            downward(source.at("downwardAPI"));
            if (source.at("serviceAccountToken").isPresent()) {
                file(volume.with(source.at("serviceAccountToken").value()));
            }
            source.value().forEach(content -> uniquePaths(volume, content, paths));
            for (ValidatedField path : CertificateProjectionValidation.check(source)) {
                localPath(path);
                if (!paths.add(path.text())) {
                    volume.invalid(path.text(), "conflicting duplicate paths");
                }
            }
            if (source.value().size() > 1) {
                source.forbidden("may not specify more than 1 volume type per source");
            }
        }
    }

    private static void uniquePaths(ValidatedField volume, JsonNode source, Set<String> paths) {
        for (JsonNode item : source.path("items")) {
            String path = item.path("path").asText("");
            if (!path.isEmpty() && !paths.add(path)) {
                volume.invalid(source.path("name").asText(path), "conflicting duplicate paths");
            }
        }
    }

    private static void file(ValidatedField item) {
        item.at("path").requireNonEmpty();
        localPath(item.at("path"));
        mode(item.at("mode"));
    }

    private static void mode(ValidatedField mode) {
        if (mode.number() < 0 || mode.number() > 0777) {
            mode.invalid("must be a number between 0 and 0777 (octal), both inclusive");
        }
    }

    private static void localPath(ValidatedField path) {
        if (path.text().startsWith("/")) {
            path.invalid("must be a relative path");
        }
        VolumeValidation.withoutBacksteps(path);
        if (path.text().startsWith("..") && !path.text().startsWith("../")) {
            path.invalid("must not start with '..'");
        }
    }
}
