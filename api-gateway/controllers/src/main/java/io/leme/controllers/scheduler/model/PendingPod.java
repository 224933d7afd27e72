package io.leme.controllers.scheduler.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.RequiredNodeAffinity;
import io.leme.machinery.placement.Tolerations;
import java.util.List;

/// A pod that needs a node, with what it asks of one.
public record PendingPod(
        KubeObject object,
        PodFootprint footprint,
        RequiredNodeAffinity nodeAffinity,
        Tolerations tolerations,
        List<SpreadConstraint> spreadConstraints) {
    public static PendingPod of(KubeObject pod) {
        return new PendingPod(
                pod,
                PodFootprint.of(pod),
                RequiredNodeAffinity.of(pod.spec()),
                Tolerations.of(pod.spec()),
                pod.spec()
                        .path("topologySpreadConstraints")
                        .valueStream()
                        .map(constraint -> SpreadConstraint.of(pod, constraint))
                        .toList());
    }

    /// The node that the status of a pod names as nominated; empty if there is none.
    public static String nominatedNode(KubeObject pod) {
        return pod.status().path("nominatedNodeName").asText("");
    }

    /// The names that the claims of a pod have got from their templates.
    public static JsonNode generatedClaims(KubeObject pod) {
        return pod.status().path("resourceClaimStatuses");
    }

    public NamespacedName key() {
        return object.key();
    }

    public int priority() {
        return footprint.priority();
    }

    public boolean selects(NodeInfo node) {
        return nodeAffinity.allowsAllNodes() || nodeAffinity.matches(node.name(), node::label);
    }

    public boolean tolerates(NodeInfo node) {
        return node.taints().isEmpty() || tolerations.allowScheduling(node.taints());
    }

    public List<AffinityTerm> affinityTerms(AffinityTerm.Kind kind) {
        return footprint.affinityTerms().stream().filter(term -> term.kind() == kind).toList();
    }
}
