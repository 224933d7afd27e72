package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.view.NodeView;
import io.leme.machinery.view.PodView;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads the pod or node of a connection, and finds its kubelet.
///
/// @param simulation empty if this gateway simulates no nodes
record ObjectTargets(
        Supplier<ResourceCatalog> catalog,
        Backends backends,
        Optional<SimulatedKubelet> simulation) {

    /// The newest state of an object of the core group.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException NotFound
    ObjectNode get(String plural, NamespacedName name) {
        return resource(plural).get(name, "").tree();
    }

    Optional<ObjectNode> find(String plural, NamespacedName name) {
        return resource(plural).find(name, "").map(ApiObject::tree);
    }

    private Resource resource(String plural) {
        return catalog.get().find(new GroupVersionResource("", "v1", plural)).orElseThrow();
    }

    /// @throws io.leme.machinery.meta.status.ApiException NotFound if there is no such node
    Kubelet kubelet(String nodeName) {
        ObjectNode node = get("nodes", new NamespacedName("", nodeName));
        return simulated(node)
                .map(Kubelet.class::cast)
                .orElseGet(() -> RealKubelet.of(node, backends));
    }

    /// Empty unless the pod is on a simulated node.
    Optional<SimulatedKubelet> simulatedKubeletOf(ObjectNode pod) {
        String nodeName = new PodView(pod).nodeName();
        if (nodeName.isEmpty()) {
            return Optional.empty();
        }
        return find("nodes", new NamespacedName("", nodeName)).flatMap(this::simulated);
    }

    /// Without a simulation the label means nothing, because a real kubelet can set it. A node that
    /// a simulation has left is still not dialled, because its address is made up.
    private Optional<SimulatedKubelet> simulated(ObjectNode node) {
        if (simulation.isEmpty()
                && node.at("/status/nodeInfo/containerRuntimeVersion")
                        .asText()
                        .equals(SimulationKeys.RUNTIME)) {
            throw ApiErrors.serviceUnavailable(
                    "node %s is simulated, and this gateway runs without --nodes"
                            .formatted(GoText.quoted(ObjectMeta.of(node).name())));
        }
        return simulation.filter(_ -> new NodeView(node).isSimulated());
    }
}
