package io.leme.gateway.kind;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.ReadErrors;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;

/// Creates the objects that every cluster has: the system namespaces and the two system priority
/// classes. It is idempotent and may run in several gateways at once: existing objects are left
/// unchanged.
public final class SystemObjectsBootstrap {
    public static final GroupVersionResource NAMESPACES =
            new GroupVersionResource("", "v1", "namespaces");

    private static final GroupVersionResource PRIORITIES =
            new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses");
    private static final List<String> NAMES =
            List.of("default", "kube-system", "kube-public", "kube-node-lease");
    private static final String FOR_NODES = "system-node-critical";
    private static final String FOR_NODES_TEXT = "For pods that their node can't do without.";
    private static final int CLUSTER_CRITICAL = 2_000_000_000;
    private static final int NODE_CRITICAL = 2_000_001_000;

    private final IdempotentCreator ensuring;

    public SystemObjectsBootstrap(ResourceCatalog catalog) {
        this.ensuring = new IdempotentCreator(catalog);
    }

    /// @throws io.leme.machinery.meta.status.ApiException when the store can't be reached
    public void run() {
        NAMES.forEach(name -> ensuring.ensure(NAMESPACES, "", object("v1", "Namespace", name)));
        ensurePriority(
                "system-cluster-critical",
                CLUSTER_CRITICAL,
                "For pods that the cluster can't do without, on whichever node.");
        ensurePriority(FOR_NODES, NODE_CRITICAL, FOR_NODES_TEXT);
    }

    /// Whether another API server has founded the cluster, and a controller manager has been its
    /// leader. The first shows in the description of a priority class, which only the founder
    /// writes.
    public boolean isTakenOver() {
        var leases = new GroupVersionResource("coordination.k8s.io", "v1", "leases");
        return ensuring.exists(leases, new NamespacedName("kube-system", "kube-controller-manager"))
                && !isFounder();
    }

    /// False if that can't be known, because controllers must not run twice.
    private boolean isFounder() {
        try {
            ApiObject priority =
                    ensuring.resource(PRIORITIES).get(new NamespacedName("", FOR_NODES), "");
            return priority.view().path("description").asText().equals(FOR_NODES_TEXT);
        } catch (ApiException failure) {
            if (!ReadErrors.isCauseOf(failure)) {
                throw failure;
            }
            return false;
        }
    }

    private void ensurePriority(String name, int value, String description) {
        ObjectNode object = object("scheduling.k8s.io/v1", "PriorityClass", name);
        object.put("value", value).put("description", description);
        ensuring.ensure(PRIORITIES, "", object);
    }

    /// An object with its apiVersion, kind and name only.
    public static ObjectNode object(String apiVersion, String kind, String name) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", kind).put("apiVersion", apiVersion);
        object.putObject("metadata").put("name", name);
        return object;
    }
}
