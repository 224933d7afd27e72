package io.leme.gateway.authz.rbac;

import io.leme.machinery.meta.GroupVersionResource;

/// The four resource types of `rbac.authorization.k8s.io`.
final class RbacResources {
    static final String GROUP = "rbac.authorization.k8s.io";
    static final GroupVersionResource CLUSTER_ROLES = resource("clusterroles");
    static final GroupVersionResource ROLES = resource("roles");
    static final GroupVersionResource CLUSTER_BINDINGS = resource("clusterrolebindings");
    static final GroupVersionResource BINDINGS = resource("rolebindings");

    private RbacResources() {}

    private static GroupVersionResource resource(String plural) {
        return new GroupVersionResource(GROUP, "v1", plural);
    }
}
