package io.leme.bench.scale;

/// The verb and resource of a call, by which Kubernetes states its objectives for latency.
enum ClusterCall {
    UPDATE_LEASE("update leases"),
    GET_NODE("get nodes"),
    PATCH_NODE_STATUS("patch nodes/status"),
    CREATE_POD("create pods"),
    BIND_POD("create pods/binding"),
    GET_POD("get pods"),
    PATCH_POD_STATUS("patch pods/status"),
    DELETE_POD("delete pods"),
    PATCH_CONFIG_MAP("patch configmaps"),
    PATCH_SECRET("patch secrets"),
    LIST_PODS_OF_NODE("list pods of a node"),
    LIST_PODS_OF_NAMESPACE("list pods of a namespace"),
    LIST_NODES("list nodes"),
    LIST_ALL_PODS("list pods, one page"),
    CREATE_NODE("create nodes"),
    CREATE_LEASE("create leases");

    private final String label;

    ClusterCall(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    /// The limit of the 99th percentile.
    int objectiveSeconds() {
        return label.startsWith("list") ? 30 : 1;
    }
}
