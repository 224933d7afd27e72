package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.TreeSet;

/// The labels that a kubelet may set on its node. Those of Kubernetes are reserved, except for some
/// that describe the node, so that a kubelet can't attract pods that are meant for others.
final class KubeletLabels {
    private static final Set<String> ALLOWED =
            Set.of(
                    "kubernetes.io/hostname",
                    "kubernetes.io/os",
                    "kubernetes.io/arch",
                    "beta.kubernetes.io/os",
                    "beta.kubernetes.io/arch",
                    "beta.kubernetes.io/instance-type",
                    "failure-domain.beta.kubernetes.io/region",
                    "failure-domain.beta.kubernetes.io/zone",
                    "topology.kubernetes.io/region",
                    "topology.kubernetes.io/zone");

    private KubeletLabels() {}

    /// The forbidden labels that differ between two states of a node, sorted.
    static Set<String> forbiddenChanges(JsonNode before, JsonNode after) {
        Set<String> names = new TreeSet<>();
        before.fieldNames().forEachRemaining(names::add);
        after.fieldNames().forEachRemaining(names::add);
        names.removeIf(name -> before.path(name).equals(after.path(name)) || isAllowed(name));
        return names;
    }

    private static boolean isAllowed(String label) {
        String domain = label.substring(0, Math.max(0, label.indexOf('/')));
        boolean ofKubernetes = isIn(domain, "kubernetes.io") || isIn(domain, "k8s.io");
        return !ofKubernetes
                || ALLOWED.contains(label)
                || isIn(domain, "node.kubernetes.io")
                || isIn(domain, "kubelet.kubernetes.io");
    }

    private static boolean isIn(String domain, String parent) {
        return domain.equals(parent) || domain.endsWith("." + parent);
    }
}
