package io.leme.gateway.kind;

import io.leme.machinery.meta.GroupVersionResource;
import java.util.List;

/// The order of the groups in discovery. Clients that find a resource name in several groups use
/// the first one.
final class DiscoveryGroupOrder {
    private static final List<String> GROUPS =
            List.of(
                    "",
                    "events.k8s.io",
                    "apps",
                    "authentication.k8s.io",
                    "authorization.k8s.io",
                    "autoscaling",
                    "batch",
                    "certificates.k8s.io",
                    "networking.k8s.io",
                    "policy",
                    "rbac.authorization.k8s.io",
                    "storage.k8s.io",
                    "admissionregistration.k8s.io",
                    "apiextensions.k8s.io",
                    "scheduling.k8s.io",
                    "coordination.k8s.io",
                    "node.k8s.io",
                    "discovery.k8s.io",
                    "resource.k8s.io",
                    "flowcontrol.apiserver.k8s.io",
                    "storagemigration.k8s.io");

    private DiscoveryGroupOrder() {}

    /// A sort key: by group, and newer versions first within a group.
    static int of(GroupVersionResource resource) {
        int group = GROUPS.indexOf(resource.group());
        int place = group < 0 ? GROUPS.size() : group;
        boolean newer = resource.version().equals("v2");
        return 2 * place + (newer ? 0 : 1);
    }
}
