package io.leme.gateway.controller.nodelifecycle;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class NodeControllers {
    private NodeControllers() {}

    public static void register(ControllerContext context) {}
}
