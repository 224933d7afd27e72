package io.leme.gateway.node;

import io.leme.gateway.apiclient.ApiKind;
import io.leme.gateway.config.SimulationSettings;
import io.leme.gateway.informer.ControllerContext;
import io.leme.gateway.node.pod.Stage;

/// Starts the simulated nodes.
public final class SimulatedNodes {
    /// A Node is simulated while this label is `true`.
    public static final String LABEL = Stage.PREFIX + "node";

    private SimulatedNodes() {}

    public static void register(ControllerContext context, SimulationSettings settings) {
        AddressPool addresses = AddressPool.ofNodes(context.informer(ApiKind.NODE));
        NodeRegistration.register(context, addresses, settings.nodes());
        NodeStatusController.register(context, addresses);
        NodeHeartbeats.register(context);
        PodWorkers.register(context, settings.podStartDelay());
    }
}
