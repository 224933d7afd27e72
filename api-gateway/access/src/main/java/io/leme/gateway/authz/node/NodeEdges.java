package io.leme.gateway.authz.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.pod.PodReferences;
import io.leme.gateway.authz.node.NodeGraph.Use;
import io.leme.gateway.authz.node.NodeGraph.Vertex;
import io.leme.machinery.view.PodView;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the edges of the [NodeGraph] that follow from one object.
final class NodeEdges {
    private static final String SECRETS = "secrets";
    private static final String CLAIMS = "persistentvolumeclaims";

    /// The secrets of a persistent volume that are in the claim's namespace unless they name one.
    private static final List<String> SECRETS_NEAR_CLAIM =
            List.of(
                    "/cephfs/secretRef",
                    "/flexVolume/secretRef",
                    "/iscsi/secretRef",
                    "/rbd/secretRef",
                    "/scaleIO/secretRef");

    /// Those that have to name their namespace. The other secrets of CSI are for its controller.
    private static final List<String> SECRETS_WITH_NAMESPACE =
            List.of(
                    "/cinder/secretRef",
                    "/csi/nodeExpandSecretRef",
                    "/csi/nodePublishSecretRef",
                    "/csi/nodeStageSecretRef",
                    "/storageos/secretRef");

    private final Set<Vertex> named = new HashSet<>();

    private NodeEdges() {}

    /// The edge of an object that names its node in `spec.nodeName`.
    static Optional<Use> ofAssigned(JsonNode object) {
        Vertex node = node(object);
        return node.name().isEmpty() ? Optional.empty() : Optional.of(new Use(node, Set.of()));
    }

    static Optional<Use> ofPod(String namespace, JsonNode pod) {
        Vertex node = node(pod);
        var references = new PodReferences(pod);
        if (node.name().isEmpty() || references.isMirrorPod()) {
            return ofAssigned(pod);
        }
        var found = new NodeEdges();
        found.add("serviceaccounts", namespace, new PodView(pod).serviceAccountName());
        references.secrets().forEach(name -> found.add(SECRETS, namespace, name));
        references.configMaps().forEach(name -> found.add("configmaps", namespace, name));
        references.volumeClaims().forEach(name -> found.add(CLAIMS, namespace, name));
        references.resourceClaims().forEach(name -> found.add("resourceclaims", namespace, name));
        return Optional.of(new Use(node, found.named));
    }

    static Optional<Use> ofPersistentVolume(JsonNode volume) {
        JsonNode spec = volume.path("spec");
        String namespace = spec.at("/claimRef/namespace").asText("");
        var claim = new Vertex(CLAIMS, namespace, spec.at("/claimRef/name").asText(""));
        if (claim.name().isEmpty()) {
            return Optional.empty();
        }
        var found = new NodeEdges();
        SECRETS_NEAR_CLAIM.forEach(
                each -> found.addSecret(spec.at(each), "namespace", "name", namespace));
        SECRETS_WITH_NAMESPACE.forEach(
                each -> found.addSecret(spec.at(each), "namespace", "name", ""));
        found.addSecret(spec.path("azureFile"), "secretNamespace", "secretName", namespace);
        return Optional.of(new Use(claim, found.named));
    }

    private static Vertex node(JsonNode object) {
        return Vertex.node(object.path("spec").path("nodeName").asText(""));
    }

    private void addSecret(
            JsonNode reference, String namespaceField, String nameField, String defaultNamespace) {
        String given = reference.path(namespaceField).asText("");
        add(
                SECRETS,
                given.isEmpty() ? defaultNamespace : given,
                reference.path(nameField).asText(""));
    }

    private void add(String resource, String namespace, String name) {
        if (!name.isEmpty()) {
            named.add(new Vertex(resource, namespace, name));
        }
    }
}
