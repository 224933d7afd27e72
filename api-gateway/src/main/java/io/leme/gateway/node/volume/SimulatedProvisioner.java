package io.leme.gateway.node.volume;

import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class SimulatedProvisioner {
    private SimulatedProvisioner() {}

    public static void register(ControllerContext context) {}
}
