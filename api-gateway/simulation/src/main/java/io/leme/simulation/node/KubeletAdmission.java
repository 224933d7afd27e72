package io.leme.simulation.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.EffectiveRequests;
import io.leme.machinery.placement.HostPort;
import io.leme.machinery.placement.RequiredNodeAffinity;
import io.leme.machinery.placement.ResourceVector;
import io.leme.machinery.placement.Taint;
import io.leme.machinery.placement.Tolerations;
import io.leme.machinery.view.Condition;
import io.leme.simulation.node.pod.PodHost.Refusal;
import io.leme.simulation.node.pod.PodResize;
import io.leme.simulation.node.pod.SysctlAllowlist;
import java.util.List;
import java.util.Optional;

/// Decides whether a node allows a pod, and has room for it beside the pods that were admitted
/// before. Room matters for pods that were bound without a scheduler, and for pods that grow.
///
/// @param neighbors the other admitted pods of the node that have not ended
record KubeletAdmission(KubeObject pod, KubeObject node, List<KubeObject> neighbors) {
    private static final String OS_LABEL = "kubernetes.io/os";

    /// Empty if the pod is admitted.
    Optional<Refusal> refusal() {
        return new SysctlAllowlist(node)
                .refusal(pod.spec())
                .map(message -> new Refusal("SysctlForbidden", message))
                .or(this::otherOperatingSystem)
                .or(this::misfit);
    }

    private Optional<Refusal> otherOperatingSystem() {
        String own = node.labels().path(OS_LABEL).asText("linux");
        if (!pod.labels().path(OS_LABEL).asText(own).equals(own)) {
            return refuse(
                    "PodOSSelectorNodeLabelDoesNotMatch",
                    "Failed to admit pod as the `kubernetes.io/os` label doesn't match node"
                            + " label");
        }
        if (!pod.spec().at("/os/name").asText(own).equals(own)) {
            return refuse(
                    "PodOSNotSupported",
                    "Failed to admit pod as the OS field doesn't match node OS");
        }
        return Optional.empty();
    }

    private Optional<Refusal> misfit() {
        ResourceVector wanted = wanted(pod).with(ResourceVector.PODS, 1);
        // Adding up the neighbors is the costly part, and many pods request nothing.
        boolean asks =
                !wanted.with(ResourceVector.PODS, 0).exceeding(ResourceVector.NONE).isEmpty();
        ResourceVector used =
                (asks ? used() : ResourceVector.NONE).with(ResourceVector.PODS, neighbors.size());
        return lacking(wanted, used)
                .map(name -> new Refusal("OutOf" + name, shortage(name, wanted, used)))
                .or(this::mismatch);
    }

    /// Empty if the node has room for the resources in the spec.
    Optional<Refusal> resizeRefusal() {
        ResourceVector wanted = wanted(new KubeObject(pod.kind(), pod.copy().without("status")));
        Optional<String> impossible = lacking(wanted, ResourceVector.NONE);
        if (impossible.isPresent()) {
            String name = impossible.get();
            return refuse(
                    "Infeasible",
                    "Node didn't have enough capacity: %s, requested: %d, capacity: %d"
                            .formatted(name, wanted.get(name), allocatable().get(name)));
        }
        ResourceVector used = used();
        return lacking(wanted, used)
                .map(name -> new Refusal("Deferred", shortage(name, wanted, used)));
    }

    /// A kubelet ignores the extended resources that its node does not have at all, and those that
    /// a claim supplies.
    private ResourceVector wanted(KubeObject asking) {
        ResourceVector wanted = EffectiveRequests.of(asking);
        List<String> claimed =
                asking.status()
                        .path("extendedResourceClaimStatus")
                        .findValuesAsText("resourceName");
        for (String name : wanted.others().keySet()) {
            if (name.contains("/")
                    && (!node.asNode().allocatable().has(name) || claimed.contains(name))) {
                wanted = wanted.with(name, 0);
            }
        }
        return wanted;
    }

    private ResourceVector used() {
        return neighbors.stream()
                .map(KubeletAdmission::held)
                .reduce(ResourceVector.NONE, ResourceVector::plus);
    }

    /// The requests that count for a neighbor. While its resize is pending they are the old ones,
    /// which [EffectiveRequests] returns only for the reason `Infeasible`.
    private static ResourceVector held(KubeObject neighbor) {
        if (!neighbor.condition(PodResize.PENDING).isTrue()) {
            return EffectiveRequests.of(neighbor);
        }
        ObjectNode copy = neighbor.copy();
        if (Condition.find(copy.path("status"), PodResize.PENDING).json()
                instanceof ObjectNode pending) {
            pending.put("reason", "Infeasible");
        }
        return EffectiveRequests.of(new KubeObject(neighbor.kind(), copy));
    }

    private ResourceVector allocatable() {
        return ResourceVector.allocatable(node);
    }

    private Optional<String> lacking(ResourceVector wanted, ResourceVector used) {
        return wanted.exceeding(allocatable().minus(used)).stream().findFirst();
    }

    private String shortage(String name, ResourceVector wanted, ResourceVector used) {
        return "Node didn't have enough resource: %s, requested: %d, used: %d, capacity: %d"
                .formatted(name, wanted.get(name), used.get(name), allocatable().get(name));
    }

    private Optional<Refusal> mismatch() {
        if (!RequiredNodeAffinity.of(pod.spec()).matches(node)) {
            return failed("NodeAffinity", "didn't match Pod's node affinity/selector");
        }
        List<HostPort> ports = HostPort.of(pod.spec());
        if (!ports.isEmpty()
                && neighbors.stream()
                        .anyMatch(
                                other -> HostPort.anyConflict(ports, HostPort.of(other.spec())))) {
            return failed("NodePorts", "didn't have free ports for the requested pod ports");
        }
        return Tolerations.of(pod.spec()).allowRunning(Taint.ofNode(node))
                ? Optional.empty()
                : failed("TaintToleration", "had taints that the pod didn't tolerate");
    }

    private static Optional<Refusal> failed(String predicate, String why) {
        return refuse(predicate, "Predicate " + predicate + " failed: node(s) " + why);
    }

    private static Optional<Refusal> refuse(String reason, String message) {
        return Optional.of(new Refusal(reason, message));
    }
}
