package io.leme.gateway.authz.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.authz.node.NodeGraph.Edge;
import io.leme.gateway.authz.node.NodeGraph.Vertex;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds the edges of the [NodeGraph] that follow from one object.
final class NodeEdges {
    private static final String SECRETS = "secrets";
    private static final String CONFIG_MAPS = "configmaps";
    private static final String CLAIMS = "persistentvolumeclaims";
    private static final String RESOURCE_CLAIMS = "resourceclaims";

    /// The sources of volumes that have a `secretRef`.
    private static final List<String> SOURCES =
            List.of("cephfs", "cinder", "flexVolume", "iscsi", "rbd", "scaleIO", "storageos");

    /// The other secrets of a CSI volume are for its controller.
    private static final List<String> CSI_SECRETS =
            List.of("nodePublishSecretRef", "nodeStageSecretRef", "nodeExpandSecretRef");

    private final Set<Edge> edges = new HashSet<>();
    private final Vertex user;
    private final String namespace;

    /// @param namespace of references that name none
    private NodeEdges(Vertex source, Vertex user, String namespace) {
        this.user = user;
        this.namespace = namespace;
        edges.add(new Edge(source, user));
    }

    /// The edge of an object that names its node in `spec.nodeName`.
    static Set<Edge> ofAssigned(Vertex source, JsonNode object) {
        Vertex node = node(object);
        return node.name().isEmpty() ? Set.of() : Set.of(new Edge(source, node));
    }

    static Set<Edge> ofPod(Vertex source, JsonNode pod) {
        Vertex node = node(pod);
        if (node.name().isEmpty()
                || pod.at("/metadata/annotations").has("kubernetes.io/config.mirror")) {
            return ofAssigned(source, pod);
        }
        var found = new NodeEdges(source, node, source.namespace());
        JsonNode spec = pod.path("spec");
        found.add("serviceaccounts", spec.path("serviceAccountName"));
        spec.path("imagePullSecrets").forEach(each -> found.add(SECRETS, each.path("name")));
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            spec.path(list).forEach(found::addContainer);
        }
        spec.path("volumes").forEach(each -> found.addVolume(source.name(), each));
        spec.path("resourceClaims").forEach(each -> found.addResourceClaim(pod, each));
        found.add(RESOURCE_CLAIMS, pod.at("/status/extendedResourceClaimStatus/resourceClaimName"));
        return Set.copyOf(found.edges);
    }

    static Set<Edge> ofPersistentVolume(Vertex source, JsonNode volume) {
        JsonNode spec = volume.path("spec");
        var claim =
                new Vertex(
                        CLAIMS,
                        spec.at("/claimRef/namespace").asText(""),
                        spec.at("/claimRef/name").asText(""));
        if (claim.name().isEmpty()) {
            return Set.of();
        }
        var found = new NodeEdges(source, claim, claim.namespace());
        SOURCES.forEach(
                each -> found.addSecret(spec.path(each).path("secretRef"), "namespace", "name"));
        CSI_SECRETS.forEach(
                each -> found.addSecret(spec.path("csi").path(each), "namespace", "name"));
        found.addSecret(spec.path("azureFile"), "secretNamespace", "secretName");
        return Set.copyOf(found.edges);
    }

    private static Vertex node(JsonNode object) {
        return Vertex.node(object.path("spec").path("nodeName").asText(""));
    }

    private void addContainer(JsonNode container) {
        for (JsonNode each : container.path("envFrom")) {
            add(SECRETS, each.at("/secretRef/name"));
            add(CONFIG_MAPS, each.at("/configMapRef/name"));
        }
        for (JsonNode each : container.path("env")) {
            add(SECRETS, each.at("/valueFrom/secretKeyRef/name"));
            add(CONFIG_MAPS, each.at("/valueFrom/configMapKeyRef/name"));
        }
    }

    private void addVolume(String pod, JsonNode volume) {
        SOURCES.forEach(each -> add(SECRETS, volume.path(each).path("secretRef").path("name")));
        add(SECRETS, volume.at("/secret/secretName"));
        add(SECRETS, volume.at("/azureFile/secretName"));
        add(SECRETS, volume.at("/csi/nodePublishSecretRef/name"));
        add(CONFIG_MAPS, volume.at("/configMap/name"));
        add(CLAIMS, volume.at("/persistentVolumeClaim/claimName"));
        for (JsonNode each : volume.at("/projected/sources")) {
            add(SECRETS, each.at("/secret/name"));
            add(CONFIG_MAPS, each.at("/configMap/name"));
        }
        if (volume.hasNonNull("ephemeral")) {
            add(CLAIMS, namespace, pod + "-" + volume.path("name").asText(""));
        }
    }

    /// The name of a claim that is made from a template is in the pod's status.
    private void addResourceClaim(JsonNode pod, JsonNode claim) {
        if (claim.hasNonNull("resourceClaimName")) {
            add(RESOURCE_CLAIMS, claim.path("resourceClaimName"));
            return;
        }
        for (JsonNode each : pod.at("/status/resourceClaimStatuses")) {
            if (each.path("name").equals(claim.path("name"))) {
                add(RESOURCE_CLAIMS, each.path("resourceClaimName"));
            }
        }
    }

    private void addSecret(JsonNode reference, String namespaceField, String nameField) {
        String named = reference.path(namespaceField).asText("");
        add(SECRETS, named.isEmpty() ? namespace : named, reference.path(nameField).asText(""));
    }

    private void add(String resource, JsonNode name) {
        add(resource, namespace, name.asText(""));
    }

    private void add(String resource, String in, String name) {
        if (!name.isEmpty()) {
            edges.add(new Edge(new Vertex(resource, in, name), user));
        }
    }
}
