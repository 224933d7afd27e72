package io.leme.simulation.node;

import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.nodelifecycle.NodeLifecycleController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import java.util.Optional;

/// Runs the node lifecycle controller so that tests need not wait. Failed nodes evict at once, and
/// the time scale speeds up the grace period of a simulated node that is told to be silent, because
/// no heartbeat can come from it.
public final class SimulatedNodeLifecycle {
    private final NodeLifecycleController lifecycle;
    private final Informer nodes;
    private final Controller controller;

    private SimulatedNodeLifecycle(ControllerContext context) {
        this.lifecycle =
                NodeLifecycleController.register(context, NodeLifecycleController.Pace.AT_ONCE);
        this.nodes = context.informer(ApiKind.NODE);
        this.controller = context.controller("silenced-nodes", 1, this::sync);
    }

    public static void register(ControllerContext context) {
        var self = new SimulatedNodeLifecycle(context);
        self.controller.watch(
                self.nodes, change -> change.anyState(SimulatedNodeLifecycle::isSilenced));
    }

    private static boolean isSilenced(KubeObject node) {
        return SimulatedNode.of(node).filter(SimulatedNode::isSilent).isPresent();
    }

    private void sync(NamespacedName key) {
        Optional<MonotonicTime> silenced =
                nodes.get(key)
                        .filter(SimulatedNodeLifecycle::isSilenced)
                        .map(node -> controller.since(key, node.uid()));
        if (silenced.isPresent()
                && controller.dueOrRequeue(
                        key, silenced.get().plus(NodeLifecycleController.GRACE))) {
            lifecycle.endGrace(key.name());
        }
    }
}
