package io.leme.gateway.kind.validation.pod;

import io.leme.gateway.kind.validation.ValidatedField;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates the volumes of pods, and their mounts in containers.
public final class VolumeValidation {
    private static final Set<String> HOST_PATHS =
            Set.of(
                    "",
                    "DirectoryOrCreate",
                    "Directory",
                    "FileOrCreate",
                    "File",
                    "Socket",
                    "CharDevice",
                    "BlockDevice");

    private VolumeValidation() {}

    /// @return type of each volume by its name
    static Map<String, String> check(ValidatedField volumes) {
        Map<String, String> sources = new HashMap<>();
        for (ValidatedField volume : volumes.elements()) {
            ValidatedField name = volume.at("name");
            if (sources.containsKey(name.text())) {
                name.duplicate();
            }
            String source = source(volume);
            if (name.isNonEmpty()) {
                sources.put(name.text(), source);
            }
        }
        return sources;
    }

    private static String source(ValidatedField volume) {
        List<String> sources =
                volume.value().properties().stream()
                        .filter(entry -> !entry.getKey().equals("name"))
                        .filter(entry -> !entry.getValue().isNull())
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        for (String more : sources.subList(Math.min(1, sources.size()), sources.size())) {
            volume.at(more).forbidden("may not specify more than 1 volume type");
        }
        if (sources.isEmpty()) {
            volume.required("must specify a volume type");
            return "";
        }
        content(volume.at(sources.getFirst()), sources.getFirst());
        return sources.getFirst();
    }

    /// Validates the source of a volume of a pod, or of a persistent volume.
    ///
    /// @param kind name of its field
    public static void content(ValidatedField source, String kind) {
        switch (kind) {
            case "configMap" -> VolumeFileValidation.keys(source, "name");
            case "secret" -> VolumeFileValidation.keys(source, "secretName");
            case "downwardAPI" -> VolumeFileValidation.downward(source);
            case "projected" -> VolumeFileValidation.projected(source);
            case "emptyDir" -> {
                if (source.at("sizeLimit").text().startsWith("-")) {
                    source.at("sizeLimit")
                            .forbidden("SizeLimit field must be a valid resource quantity");
                }
            }

            case "gcePersistentDisk" ->
                    source.sibling("persistentDisk")
                            .with(source.value())
                            .at("pdName")
                            .requireNonEmpty();
            case "persistentVolumeClaim" -> source.at("claimName").requireNonEmpty();
            case "hostPath" -> {
                source.at("path").requireNonEmpty();
                withoutBacksteps(source.at("path"));
                ValidatedField type = source.at("type");
                if (source.at("path").isNonEmpty() && !HOST_PATHS.contains(type.text())) {
                    type.notSupported(HOST_PATHS.stream().sorted().toList());
                }
            }
            case "nfs" -> {
                source.at("server").requireNonEmpty();
                source.at("path").requireNonEmpty();
                ValidatedField path = source.at("path");
                if (path.isNonEmpty() && !path.text().startsWith("/")) {
                    path.invalid("must be an absolute path");
                }
            }
            case "csi" -> source.at("driver").requireNonEmpty();
            default -> {
                // The table of rules has their required fields.
            }
        }
    }

    /// Validates the resources of a claim, or of the template of one.
    public static void storageRequest(ValidatedField resources) {
        ValidatedField storage =
                resources.key("storage").with(resources.at("requests").at("storage").value());
        if (!storage.isPresent()) {
            storage.required("");
        } else if (storage.quantity().signum() <= 0) {
            storage.invalid("must be greater than zero");
        }
    }

    static void withoutBacksteps(ValidatedField path) {
        if (List.of(path.text().split("/", -1)).contains("..")) {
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
            propagation(mounts.with(mount.value()), container);
            if (mount.at("subPath").isNonEmpty()) {
                descending(mount.at("subPath"), mounts.path() + ".subPath");
            }
            if (mount.at("subPathExpr").isNonEmpty()) {
                if (mount.at("subPath").isNonEmpty()) {
                    mount.at("subPathExpr")
                            .invalid("subPathExpr and subPath are mutually exclusive");
                }
                descending(mount.at("subPathExpr"), mounts.path() + ".subPathExpr");
            }
        }
        devices(container.at("volumeDevices"), volumes);
    }

    /// @param mount with the path of its list, as in the errors of Kubernetes
    private static void propagation(ValidatedField mount, ValidatedField container) {
        ValidatedField mode = mount.at("mountPropagation");
        mode.oneOfIfPresent(List.of("Bidirectional", "HostToContainer", "None"));
        if (mode.text().equals("Bidirectional")
                && !container.at("securityContext").at("privileged").isTrue()) {
            mode.forbidden(
                    "Bidirectional mount propagation is available only to privileged containers");
        }
        ValidatedField recursive = mount.at("recursiveReadOnly");
        recursive.oneOfIfPresent(List.of("Disabled", "Enabled", "IfPossible"));
        if (List.of("Enabled", "IfPossible").contains(recursive.text())
                && !mount.at("readOnly").isTrue()) {
            recursive.forbidden("may only be specified when readOnly is true");
        }
    }

    /// @param path in the errors of Kubernetes, which have no index here
    static void descending(ValidatedField part, String path) {
        ValidatedField told = new ValidatedField(path, part.value(), part.errors());
        if (part.text().startsWith("/")) {
            told.invalid("must be a relative path");
        }
        withoutBacksteps(told);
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
