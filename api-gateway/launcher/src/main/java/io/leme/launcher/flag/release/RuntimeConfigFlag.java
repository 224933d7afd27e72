package io.leme.launcher.flag.release;

import io.leme.common.syntax.GoBoolean;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.meta.release.RuntimeConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Reads `--runtime-config`. The API versions come from the table `api-versions.txt` beside this
/// class.
public final class RuntimeConfigFlag {
    private static final String STABLE = "v\\d+";

    /// The keys that stand for many versions. A later one overrides an earlier one.
    private static final List<Map.Entry<String, String>> WHOLE_STAGES =
            List.of(
                    Map.entry("api/all", ".*"),
                    Map.entry("api/ga", STABLE),
                    Map.entry("api/beta", ".*beta.*"),
                    Map.entry("api/alpha", ".*alpha.*"));

    private static final GroupVersion STORAGE_MIGRATION =
            new GroupVersion("storagemigration.k8s.io", "v1");

    /// The stable resources that not every served release has.
    private static final Map<GroupVersionResource, KubernetesRelease> INTRODUCED =
            Map.of(
                    stable("admissionregistration", "mutatingadmissionpolicies"),
                            KubernetesRelease.V1_36,
                    stable("admissionregistration", "mutatingadmissionpolicybindings"),
                            KubernetesRelease.V1_36,
                    stable("certificates", "clustertrustbundles"), KubernetesRelease.V1_37,
                    stable("certificates", "podcertificaterequests"), KubernetesRelease.V1_37,
                    stable("resource", "devicetaintrules"), KubernetesRelease.V1_37,
                    stable("storagemigration", "storageversionmigrations"),
                            KubernetesRelease.V1_37);

    /// What the flags about forward compatibility switch on.
    ///
    /// @param higherVersions the higher versions of the groups that are on
    /// @param namedResources the resources of later releases that are switched on by name
    public record Forward(boolean higherVersions, boolean namedResources) {}

    private final Features features;
    private final Forward forward;

    /// Whether it is on, for each known version.
    private final Map<GroupVersion, Boolean> versions = new LinkedHashMap<>();

    /// The versions in which only kube-apiserver has resources.
    private final Set<GroupVersion> lacking = new HashSet<>();

    private final Map<GroupVersion, Boolean> namedVersions = new HashMap<>();
    private final Map<GroupVersionResource, Boolean> namedResources = new LinkedHashMap<>();

    private RuntimeConfigFlag(Features features, Forward forward) {
        this.features = features;
        this.forward = forward;
        for (String line :
                features.select(BundledText.read(RuntimeConfigFlag.class, "api-versions.txt"))
                        .lines()
                        .toList()) {
            List<String> words = List.of(line.split(" "));
            for (String word : words.subList(1, words.size())) {
                var version =
                        new GroupVersion(words.getFirst().replace("/", ""), word.replace("*", ""));
                versions.put(version, word.matches(STABLE));
                if (word.endsWith("*")) {
                    lacking.add(version);
                }
            }
        }
    }

    /// @param values each `KEY=BOOLEAN`, or `KEY` for true
    /// @throws IllegalArgumentException for what kube-apiserver refuses, and for an API that the
    ///   gateway lacks
    public static RuntimeConfig parse(List<String> values, Features features, Forward forward) {
        Map<String, String> given = new TreeMap<>();
        for (String value : values) {
            String[] parts = value.split("=", 2);
            String key = parts[0].strip();
            // As in kube-apiserver, a resource behind these names stands for the whole core group.
            given.put(
                    key.matches("(api/)?v1(/.*)?") ? "/v1" : key,
                    parts.length < 2 ? "" : parts[1].strip());
        }
        given.remove("api/legacy");
        if (given.equals(Map.of("api/all", "false"))) {
            throw new IllegalArgumentException("invalid runtime-config with only api/all=false");
        }
        return new RuntimeConfigFlag(features, forward).read(given);
    }

    private RuntimeConfig read(Map<String, String> given) {
        for (Map.Entry<String, String> stage : WHOLE_STAGES) {
            String value = given.remove(stage.getKey());
            if (value != null) {
                if (!List.of("true", "false").contains(value)) {
                    throw new IllegalArgumentException(
                            "invalid value " + stage.getKey() + "=" + value);
                }
                versions.replaceAll((version, on) ->
                        version.version().matches(stage.getValue()) ? value.equals("true") : on);
            }
        }
        given.forEach(this::addNamed);
        versions.putAll(namedVersions);
        if (forward.higherVersions()) {
            addHigherVersions();
        }
        requireVersions();
        requireIntroduced();
        Set<GroupVersion> disabled = new HashSet<>(versions.keySet());
        disabled.removeIf(version ->
                versions.getOrDefault(version, false) || !version.version().matches(STABLE));
        return new RuntimeConfig(disabled, namedResources);
    }

    private void addNamed(String key, String value) {
        List<String> parts = List.of(key.split("/", -1));
        if (parts.size() < 2 || parts.size() > 3) {
            throw new IllegalArgumentException("runtime-config invalid key " + key);
        }
        var version = new GroupVersion(parts.get(0), parts.get(1));
        if (versions.keySet().stream().noneMatch(each -> each.group().equals(version.group()))) {
            throw new IllegalArgumentException("unknown api groups " + version);
        }
        if (!versions.containsKey(version)) {
            throw new IllegalArgumentException(
                    "group version " + version + " that has not been registered");
        }
        boolean on =
                value.isEmpty()
                        || GoBoolean.parse(value)
                                .orElseThrow(() ->
                                        new IllegalArgumentException(
                                                "invalid value of " + key + ": " + value));
        if (parts.size() == 2) {
            namedVersions.put(version, on);
        } else if (parts.get(2).equals(parts.get(2).toLowerCase(Locale.ROOT))) {
            namedResources.put(
                    new GroupVersionResource(version.group(), version.version(), parts.get(2)), on);
        } else {
            throw new IllegalArgumentException(
                    "invalid key "
                            + key
                            + ": group/version/resource and resource is always"
                            + " lowercase plural");
        }
    }

    /// Of the versions that the gateway has, only `autoscaling/v1` has a higher one.
    private void addHigherVersions() {
        var lower = new GroupVersionResource("autoscaling", "v1", "horizontalpodautoscalers");
        var higher = new GroupVersionResource(lower.group(), "v2", lower.resource());
        boolean on =
                namedResources.getOrDefault(
                        lower, versions.getOrDefault(lower.groupVersion(), false));
        if (on && !namedVersions.containsKey(higher.groupVersion())) {
            namedResources.putIfAbsent(higher, true);
        }
    }

    private void requireVersions() {
        Set<String> missing = new TreeSet<>();
        lacking.stream()
                .filter(version -> versions.getOrDefault(version, false))
                .forEach(version -> missing.add(version.toString()));
        namedResources.forEach((resource, on) -> {
            if (on && lacking.contains(resource.groupVersion())) {
                missing.add(resource.groupVersion().toString());
            }
        });
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException(
                    "the gateway serves stable versions only, and can't switch on "
                            + String.join(", ", missing));
        }
    }

    /// A version that is named brings the resources of later releases with it only if a flag says
    /// so, or if it has no others.
    private void requireIntroduced() {
        INTRODUCED.forEach((resource, release) -> {
            GroupVersion version = resource.groupVersion();
            boolean withVersion =
                    namedVersions.getOrDefault(version, false)
                            && (forward.namedResources() || version.equals(STORAGE_MIGRATION));
            if (!features.isAtLeast(release)
                    && namedResources.getOrDefault(resource, withVersion)) {
                throw new IllegalArgumentException(
                        "cannot enable resource %s/%s, which is introduced at %s after the"
                                        .formatted(version, resource.resource(), release)
                                + " emulated version "
                                + features.release());
            }
        });
    }

    private static GroupVersionResource stable(String group, String resource) {
        return new GroupVersionResource(group + ".k8s.io", "v1", resource);
    }
}
