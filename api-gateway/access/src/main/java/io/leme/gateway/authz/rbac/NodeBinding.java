package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The treatment of the group of all kubelets in the binding `system:node`, whose role allows to
/// read every secret. A new cluster does not have the group there; earlier releases added it.
public enum NodeBinding {
    /// It stays, with a warning, because gateways without the node authorizer and kubelets that are
    /// not named after their nodes depend on it.
    KEPT,
    /// It is removed. Only for a cluster with one gateway.
    WITHDRAWN;

    private static final Logger LOG = LoggerFactory.getLogger(NodeBinding.class);
    private static final NamespacedName NAME = new NamespacedName("", "system:node");

    void reconcile(ResourceCatalog catalog) {
        Resource bindings = catalog.find(RbacResources.CLUSTER_BINDINGS).orElseThrow();
        ObjectNode stored = bindings.get(NAME, "").tree();
        if (stored.path("subjects").valueStream().noneMatch(NodeBinding::isAllNodes)) {
            return;
        }
        if (this == WITHDRAWN && !RoleReconciliation.isProtected(stored)) {
            var _ =
                    bindings.patch(
                            RequestContext.GATEWAY,
                            NAME,
                            "",
                            NodeBinding::withoutAllNodes,
                            WriteOptions.DEFAULT);
            LOG.info("Removed the group system:nodes from the ClusterRoleBinding system:node.");
        } else {
            LOG.warn(
                    "Every kubelet may read all secrets, because the ClusterRoleBinding system:node"
                            + " has the group system:nodes. When all gateways have the"
                            + " authorization mode Node, end that with:"
                            + " kubectl delete clusterrolebinding system:node");
        }
    }

    private static ObjectNode withoutAllNodes(ObjectNode binding) {
        ObjectNode changed = binding.deepCopy();
        changed.withArrayProperty("subjects").removeIf(NodeBinding::isAllNodes);
        return changed;
    }

    private static boolean isAllNodes(JsonNode subject) {
        return subject.path("kind").asText().equals("Group")
                && subject.path("name").asText().equals(User.NODES);
    }
}
