package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import java.util.List;
import java.util.Optional;

/// Gives plugins access to other objects than the one of the request. Trees are shared and must not
/// be changed.
public interface ObjectLookup {
    GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");
    GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");
    GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");

    /// Finds one object: in the cache if it is there, else in the store.
    Optional<ObjectNode> find(GroupVersionResource resource, NamespacedName name);

    /// Finds one object in the cache, for callers to whom it is no error that there is none.
    default Optional<ObjectNode> findCached(GroupVersionResource resource, NamespacedName name) {
        return find(resource, name);
    }

    default Optional<ObjectNode> namespace(String name) {
        return find(NAMESPACES, new NamespacedName("", name));
    }

    default Optional<ObjectNode> node(String name) {
        return find(NODES, new NamespacedName("", name));
    }

    /// All objects of a namespace, or of a cluster-scoped resource, from the cache. The list is for
    /// one thread, and holds no trees: each is parsed when it is read.
    List<ObjectNode> all(GroupVersionResource resource, String namespace);
}
