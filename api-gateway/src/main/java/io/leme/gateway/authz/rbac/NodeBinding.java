package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.User;
import io.leme.gateway.meta.NamespacedName;
import io.leme.gateway.meta.ObjectMeta;
import io.leme.gateway.registry.ResourceCatalog;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The subjects of the standard binding `system:node`, whose role allows what any kubelet may need.
public enum NodeBinding {
    /// The group of kubelets, because without the node authorizer nothing else lets them work.
    ALL_NODES,
    /// Nobody, as in Kubernetes, because the role would undo the limits of the node authorizer.
    NOBODY;

    private static final Logger LOG = LoggerFactory.getLogger(NodeBinding.class);
    private static final NamespacedName NAME = new NamespacedName("", "system:node");

    /// Adjusts the binding among the standard objects.
    void applyTo(List<ObjectNode> standard) {
        if (this == NOBODY) {
            standard.stream()
                    .filter(each -> NamespacedName.of(ObjectMeta.of(each)).equals(NAME))
                    .forEach(each -> each.remove("subjects"));
        }
    }

    /// Warns if the stored binding has the group though it should not. The group is not removed,
    /// because kubelets that are not named after their nodes depend on it.
    void check(ResourceCatalog catalog) {
        if (this == ALL_NODES) {
            return;
        }
        JsonNode stored =
                catalog.find(RbacResources.CLUSTER_BINDINGS).orElseThrow().get(NAME, "").tree();
        if (stored.path("subjects").findValuesAsText("name").contains(User.NODES)) {
            LOG.warn(
                    "Every kubelet may read all secrets despite the authorization mode Node."
                            + " To end that: kubectl delete clusterrolebinding system:node");
        }
    }
}
