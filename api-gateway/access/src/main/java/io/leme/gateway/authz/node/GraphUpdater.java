package io.leme.gateway.authz.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.node.NodeGraph.Use;
import io.leme.gateway.authz.node.NodeGraph.Vertex;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/// Keeps the edges that follow from the objects of one kind in the [NodeGraph].
///
/// Finding the edges of all pods would delay the start of a large cluster by seconds. So the
/// objects of the first list are only grouped by node, and a background thread adds their edges. A
/// decision about a node adds that node's edges first.
///
/// Threads: any.
final class GraphUpdater implements ResourceInformer.Listener {

    private final NodeGraph graph;
    private final String resource;
    private final BiFunction<String, JsonNode, Optional<Use>> edges;
    private final Executor background;
    private final TextTree.Series series = new TextTree.Series();

    /// Guarded by this. A name in `deferredByNode` may have left `deferred` already.
    private final Map<NamespacedName, ApiObject> deferred = new HashMap<>();

    private final Map<String, List<NamespacedName>> deferredByNode = new ConcurrentHashMap<>();
    private boolean listed;

    /// @param edges of an object in a namespace
    GraphUpdater(
            NodeGraph graph,
            String resource,
            BiFunction<String, JsonNode, Optional<Use>> edges,
            Executor background) {
        this.graph = graph;
        this.resource = resource;
        this.edges = edges;
        this.background = background;
    }

    @Override
    public synchronized void put(ApiObject object) {
        String node = object.knownField("spec.nodeName");
        if (listed || node == null || !object.hasText()) {
            put(object.name(), object.view(series));
        } else {
            remove(object.name());
            deferred.put(object.name(), object);
            deferredByNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(object.name());
        }
    }

    @Override
    public synchronized void put(NamespacedName name, ObjectNode object) {
        set(name, edges.apply(name.namespace(), object));
    }

    @Override
    public synchronized void remove(NamespacedName name) {
        set(name, Optional.empty());
    }

    private void set(NamespacedName name, Optional<Use> use) {
        deferred.remove(name);
        graph.set(new Vertex(resource, name.namespace(), name.name()), use);
    }

    @Override
    public synchronized void synced() {
        if (!listed && !deferredByNode.isEmpty()) {
            background.execute(() -> deferredByNode.keySet().forEach(this::complete));
        }
        listed = true;
    }

    /// Adds the edges of a node that are still missing.
    void complete(String node) {
        if (!deferredByNode.containsKey(node)) {
            return;
        }
        synchronized (this) {
            for (NamespacedName name : deferredByNode.getOrDefault(node, List.of())) {
                ApiObject object = deferred.remove(name);
                if (object != null) {
                    put(name, object.view(series));
                }
            }
            // Last, because other decisions about this node wait only while it is there.
            deferredByNode.remove(node);
        }
    }
}
