package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.User;
import io.leme.gateway.meta.NamespacedName;
import io.leme.gateway.meta.ObjectMeta;
import io.leme.gateway.meta.option.WriteOptions;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The subjects of the standard binding `system:node`, whose role allows what any kubelet may need.
public enum NodeBinding {
    /// The group of kubelets, because without the node authorizer nothing else lets them work.
    ALL_NODES,
    /// Nobody, as in Kubernetes, because the role would undo the limits of the node authorizer.
    NOBODY,
    /// Like [#NOBODY], and the group is removed if a start without the node authorizer has added
    /// it. Only for a cluster with one gateway, because another gateway might need the group.
    WITHDRAWN;

    private static final Logger LOG = LoggerFactory.getLogger(NodeBinding.class);
    private static final NamespacedName NAME = new NamespacedName("", "system:node");

    /// Adjusts the binding among the standard objects.
    void applyTo(List<ObjectNode> standard) {
        if (this != ALL_NODES) {
            standard.stream()
                    .filter(each -> NamespacedName.of(ObjectMeta.of(each)).equals(NAME))
                    .forEach(each -> each.remove("subjects"));
        }
    }

    /// Deals with a stored binding that has the group though it should not. [#NOBODY] only warns,
    /// because kubelets that are not named after their nodes depend on the group.
    void reconcile(ResourceCatalog catalog) {
        if (this == ALL_NODES) {
            return;
        }
        Resource bindings = catalog.find(RbacResources.CLUSTER_BINDINGS).orElseThrow();
        ObjectNode stored = bindings.get(NAME, "").tree();
        if (stored.path("subjects").valueStream().noneMatch(NodeBinding::isAllNodes)) {
            return;
        }
        if (this == WITHDRAWN && !BootstrapRoles.isProtected(stored)) {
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
                    "Every kubelet may read all secrets despite the authorization mode Node."
                            + " To end that: kubectl delete clusterrolebinding system:node");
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
