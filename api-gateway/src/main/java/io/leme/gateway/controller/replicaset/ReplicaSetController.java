package io.leme.gateway.controller.replicaset;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class ReplicaSetController {
    private ReplicaSetController() {}

    public static void register(ControllerContext context) {}
}
