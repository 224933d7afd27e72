package io.leme.controllers.nodelifecycle;

import io.leme.controllers.informer.ControllerContext;

/// Adds the controllers of this package to a component.
public final class NodeControllers {
    /// The default of `--terminated-pod-gc-threshold`.
    private static final int MAX_TERMINATED_PODS = 12_500;

    private NodeControllers() {}

    /// @param simulated whether nodes may be simulated
    public static void register(ControllerContext context, boolean simulated) {
        NodeLifecycleController.register(context, simulated);
        TaintEvictionController.register(context);
        PodGarbageCollector.register(context, MAX_TERMINATED_PODS);
    }
}
