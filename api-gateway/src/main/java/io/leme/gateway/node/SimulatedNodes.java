package io.leme.gateway.node;

import io.leme.gateway.apiclient.ApiKind;
import io.leme.gateway.config.SimulationSettings;
import io.leme.gateway.informer.ControllerContext;

/// Starts the simulated nodes.
public final class SimulatedNodes {

    private SimulatedNodes() {}

    public static void register(ControllerContext context, SimulationSettings settings) {
        AddressPool addresses = AddressPool.ofNodes(context.informer(ApiKind.NODE));
        NodeRegistration.register(context, addresses, settings.nodes());
        NodeStatusController.register(context, addresses);
        NodeHeartbeats.register(context);
        PodWorkers.register(context, settings.podStartDelay());
    }
}
