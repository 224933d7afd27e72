package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates the volumes of pods, and their mounts in containers.
public final class VolumeValidation {

    private VolumeValidation() {}

    /// @return type of each volume by its name
    static Map<String, String> check(ValidatedField volumes) {
        Map<String, String> sources = new HashMap<>();
        for (ValidatedField volume : volumes.elements()) {
            ValidatedField name = volume.at("name");
            if (sources.containsKey(name.text())) {
                name.duplicate();
            }
            String source = source(volume, Set.of("name"));
            if (name.isNonEmpty()) {
                sources.put(name.text(), source);
            }
        }
        return sources;
    }

    /// Validates the source of a pod's volume or of a persistent volume. Of several sources, only
    /// the first in alphabetical order is validated.
    ///
    /// @param others the fields that are not sources
    /// @return the name of the source's field; empty if there is none
    public static String source(ValidatedField volume, Set<String> others) {
        List<String> sources = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : volume.value().properties()) {
            if (!others.contains(field.getKey()) && !field.getValue().isNull()) {
                sources.add(field.getKey());
            }
        }
        Collections.sort(sources);
        if (sources.isEmpty()) {
            volume.required("must specify a volume type");
            return "";
        }
        List<String> surplus = sources.subList(1, sources.size());
        surplus.forEach(
                each -> volume.at(each).forbidden("may not specify more than 1 volume type"));
        RuleTable.check(
                "volume-source",
                surplus.isEmpty() ? volume : volume.with(volume.tree().deepCopy().remove(surplus)));
        return sources.getFirst();
    }

    /// Validates the sources of a projected volume, no two of which may write the same file.
    static void projections(ValidatedField volume) {
        Set<String> paths = new HashSet<>();
        for (ValidatedField source : volume.at("sources").elements()) {
            RuleTable.check("projection", source);
            source.value().forEach(content -> uniquePaths(volume, content, paths));
            if (source.value().has("clusterTrustBundle") || source.value().has("podCertificate")) {
                certificates(volume, source, paths);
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

    private static void certificates(
            ValidatedField volume, ValidatedField source, Set<String> taken) {
        RuleTable.check("certificate-projection", source);
        List<ValidatedField> paths = new ArrayList<>();
        if (source.at("clusterTrustBundle").isPresent()) {
            paths.add(source.at("clusterTrustBundle").at("path"));
        }
        for (String file : List.of("credentialBundlePath", "keyPath", "certificateChainPath")) {
            ValidatedField path = source.at("podCertificate").at(file);
            if (path.isNonEmpty()) {
                paths.add(path);
            }
        }
        for (ValidatedField path : paths) {
            RuleTable.check("file-path", path);
            if (!taken.add(path.text())) {
                volume.invalid(path.text(), "conflicting duplicate paths");
            }
        }
    }

    static void withoutBacksteps(ValidatedField path) {
        if (path.text().contains("..") && ("/" + path.text() + "/").contains("/../")) {
            path.invalid("must not contain '..'");
        }
    }

    /// @param volumes type of each volume by its name
    static void mounts(ValidatedField container, Map<String, String> volumes) {
        Set<String> paths = new HashSet<>();
        ValidatedField mounts = container.at("volumeMounts");
        for (ValidatedField mount : mounts.elements()) {
            if (!volumes.containsKey(mount.at("name").text())) {
                mount.at("name").notFound();
            }
            ValidatedField path = mount.at("mountPath");
            if (!paths.add(path.text())) {
                path.invalid(path.text(), "must be unique");
            }
            RuleTable.check("volume-mount", mount);
        }
        devices(container.at("volumeDevices"), volumes);
    }

    private static void devices(ValidatedField devices, Map<String, String> volumes) {
        Set<String> names = new HashSet<>();
        for (ValidatedField device : devices.elements()) {
            ValidatedField name = device.at("name");
            String source = volumes.get(name.text());
            name.requireNonEmpty();
            if (!names.add(name.text())) {
                name.invalid("must be unique");
            }
            if (source == null) {
                name.notFound();
            } else if (!source.equals("persistentVolumeClaim") && !source.equals("ephemeral")) {
                name.invalid(
                        "can only use volume source type of PersistentVolumeClaim or Ephemeral "
                                + "for block mode");
            }
            device.at("devicePath").requireNonEmpty();
        }
    }
}
