package io.leme.gateway.admission.warning;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Warnings about a pod or the template of one.
///
/// @param root path of the pod with a dot at its end; empty for a pod itself
record PodWarnings(String root, Consumer<String> warnings) {
    private static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";
    private static final String SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";
    private static final Map<String, String> VOLUMES =
            Map.of(
                    "gitRepo",
                    "deprecated in v1.11, and disabled by default in v1.33+",
                    "photonPersistentDisk",
                    "deprecated in v1.11, non-functional in v1.16+",
                    "scaleIO",
                    "deprecated in v1.16, non-functional in v1.22+",
                    "flocker",
                    "deprecated in v1.22, non-functional in v1.25+",
                    "quobyte",
                    "deprecated in v1.22, non-functional in v1.25+",
                    "glusterfs",
                    "deprecated in v1.25, non-functional in v1.26+",
                    "rbd",
                    "deprecated in v1.28, non-functional in v1.31+",
                    "cephfs",
                    "deprecated in v1.28, non-functional in v1.31+");

    /// @param pod with `metadata` and `spec`
    void about(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        placement(spec);
        podAffinity(spec.path("affinity"));
        if (spec.path("terminationGracePeriodSeconds").asLong() < 0) {
            warn(
                    "spec.terminationGracePeriodSeconds: must be >= 0; negative values are"
                            + " invalid and will be treated as 1");
        }
        if (pod.path("metadata").path("annotations").has(SECCOMP)
                && !spec.path("securityContext").has("seccompProfile")) {
            replaced(SECCOMP, "v1.27", "seccompProfile");
        }
        PortWarnings ports = new PortWarnings(warnings);
        duplicates(spec.path("hostAliases"), root + "spec.hostAliases", "ip");
        duplicates(spec.path("imagePullSecrets"), root + "spec.imagePullSecrets", "name");
        volumes(spec.path("volumes"));
        for (String list : List.of("initContainers", "containers")) {
            JsonNode containers = spec.path(list);
            for (int i = 0; i < containers.size(); i++) {
                String path = root + "spec." + list + "[" + i + "]";
                container(path, containers.get(i));
                ports.about(path, containers.get(i).path("ports"));
            }
        }
        pod.path("metadata").path("annotations").fieldNames().forEachRemaining(this::annotation);
    }

    private void placement(JsonNode spec) {
        spec.path("nodeSelector")
                .fieldNames()
                .forEachRemaining(label ->
                        DeprecatedLabels.reason(label)
                                .ifPresent(
                                        why -> warn("spec.nodeSelector[" + label + "]: " + why)));
        JsonNode affinity = spec.path("affinity").path("nodeAffinity");
        String path = root + "spec.affinity.nodeAffinity.";
        DeprecatedLabels.inTerms(
                path + "requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms",
                affinity.at("/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms"),
                warnings);
        JsonNode preferred = affinity.path("preferredDuringSchedulingIgnoredDuringExecution");
        for (int i = 0; i < preferred.size(); i++) {
            DeprecatedLabels.inTerm(
                    path + "preferredDuringSchedulingIgnoredDuringExecution[" + i + "].preference",
                    preferred.get(i).path("preference"),
                    warnings);
        }
        JsonNode spread = spec.path("topologySpreadConstraints");
        for (int i = 0; i < spread.size(); i++) {
            String place = "spec.topologySpreadConstraints[" + i + "].";
            String key = spread.get(i).path("topologyKey").asText("");
            DeprecatedLabels.reason(key)
                    .ifPresent(why -> warn(place + "topologyKey: " + key + " is " + why));
            selector(place, spread.get(i));
        }
    }

    private void podAffinity(JsonNode affinity) {
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            for (Map.Entry<String, JsonNode> list : affinity.path(kind).properties()) {
                for (int i = 0; i < list.getValue().size(); i++) {
                    JsonNode term = list.getValue().get(i);
                    String place = "spec.affinity." + kind + "." + list.getKey() + "[" + i + "].";
                    JsonNode inner = term.path("podAffinityTerm");
                    selector(
                            inner.isObject() ? place + "podAffinityTerm." : place,
                            inner.isObject() ? inner : term);
                }
            }
        }
    }

    private void selector(String place, JsonNode term) {
        if (!term.has("labelSelector")) {
            warn(place + "labelSelector: a null labelSelector results in matching no pod");
        }
    }

    private void warn(String text) {
        warnings.accept(root + text);
    }

    private void duplicates(JsonNode list, String path, String field) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < list.size(); i++) {
            String value = list.get(i).path(field).asText("");
            String place = path + "[" + i + "]." + field + ": ";
            if (value.isEmpty()) {
                warnings.accept(place + "invalid empty " + field + " \"\"");
            } else if (!seen.add(value)) {
                warnings.accept(place + "duplicate " + field + " \"" + value + "\"");
            }
        }
    }

    private void volumes(JsonNode volumes) {
        for (int i = 0; i < volumes.size(); i++) {
            String place = "spec.volumes[" + i + "].";
            if (volumes.get(i).at("/projected/sources").valueStream().anyMatch(JsonNode::isEmpty)) {
                warnings.accept(
                        "volume %s (Projected) has no sources provided"
                                .formatted(volumes.get(i).path("name")));
            }
            volumes.get(i)
                    .fieldNames()
                    .forEachRemaining(type -> {
                        String why = VOLUMES.get(type);
                        if (why != null) {
                            warn(place + type + ": " + why);
                        }
                    });
        }
    }

    private void container(String path, JsonNode container) {
        Set<String> names = new HashSet<>();
        JsonNode variables = container.path("env");
        for (int i = 0; i < variables.size(); i++) {
            String name = variables.get(i).path("name").asText("");
            if (!names.add(name)
                    && !extendsPrevious(name, variables.get(i).path("value").asText(""))) {
                warnings.accept(
                        "%s.env[%d]: hides previous definition of \"%s\", which may be dropped when"
                                        .formatted(path, i, name)
                                + " using apply");
            }
        }
        for (String list : List.of("limits", "requests")) {
            fractionalBytes(
                    path + ".resources." + list, container.at("/resources/" + list), warnings);
        }
    }

    private static boolean extendsPrevious(String variable, String value) {
        String reference = "$(" + variable + ")";
        return value.contains(reference) && !value.equals(reference);
    }

    /// Warns of amounts of bytes that are not whole, because someone wrote `m` for mega.
    static void fractionalBytes(String path, JsonNode amounts, Consumer<String> warnings) {
        for (String resource : List.of("memory", "ephemeral-storage", "storage")) {
            String amount = amounts.path(resource).asText("");
            boolean isFraction =
                    amount.endsWith("m")
                            && Quantity.amount(amount)
                                    .map(BigDecimal::stripTrailingZeros)
                                    .filter(each -> each.scale() > 0)
                                    .isPresent();
            if (isFraction) {
                warnings.accept(
                        "%s[%s]: fractional byte value \"%s\" is invalid, must be an integer"
                                .formatted(path, resource, amount));
            }
        }
    }

    private void replaced(String annotation, String version, String field) {
        warn(
                "metadata.annotations[%s]: non-functional in %s+; use the \"%s\" field instead"
                        .formatted(annotation, version, field));
    }

    private void annotation(String name) {
        if (name.equals("scheduler.alpha.kubernetes.io/critical-pod")) {
            replaced(name, "v1.16", "priorityClassName");
        }
        if (name.startsWith(APP_ARMOR)) {
            warn(
                    "metadata.annotations["
                            + name
                            + "]: deprecated since v1.30; use the \"appArmorProfile\" field"
                            + " instead");
        }
    }
}
