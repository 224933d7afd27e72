package io.leme.gateway.node;

import io.leme.gateway.config.ClusterSettings;
import io.leme.gateway.informer.ControllerContext;

/// Not written yet.
public final class SimulatedNodes {
    private SimulatedNodes() {}

    public static void register(ControllerContext context, ClusterSettings settings) {}
}
