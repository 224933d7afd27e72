package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.node.NewNodeTaint;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.view.NodeView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes the taint of new nodes as soon as their kubelets report that they are ready, so that
/// pods can be scheduled without a controller manager. The node lifecycle controller of
/// kube-controller-manager may do the same beside it.
///
/// Threads. One follows the nodes and changes them. After a failure, the next report of the kubelet
/// is the next chance.
public record ReadyNodeController(Resource nodes) implements ResourceInformer.Listener {
    private static final RequestContext CONTEXT = RequestContext.GATEWAY.by("node-controller");
    private static final Logger LOG = LoggerFactory.getLogger(ReadyNodeController.class);
    private static final GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");

    public static ResourceInformer start(ResourceCatalog catalog) {
        Resource nodes = catalog.find(NODES).orElseThrow();
        return ResourceInformer.start(nodes, new ReadyNodeController(nodes));
    }

    @Override
    public void put(NamespacedName name, ObjectNode node) {
        if (isReady(node) && NewNodeTaint.isOn(node)) {
            release(name);
        }
    }

    @Override
    public void remove(NamespacedName name) {
        // Nothing is kept about nodes.
    }

    private static boolean isReady(ObjectNode node) {
        return new NodeView(node).ready().isTrue();
    }

    private void release(NamespacedName name) {
        try {
            nodes.patch(
                    CONTEXT,
                    name,
                    "",
                    current -> isReady(current) ? NewNodeTaint.without(current) : current,
                    ControllerWrites.OPTIONS);
        } catch (ApiException failure) {
            LOG.info("Can't remove the taint of {}: {}", name, failure.status().message());
        }
    }
}
