package io.leme.simulation.node;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.informer.ControllerContext;

/// Starts the simulated nodes.
public final class SimulatedNodes {

    private SimulatedNodes() {}

    public static void register(ControllerContext context, SimulationSettings settings) {
        var addresses = new AddressPool(context.informer(ApiKind.NODE));
        PodRanges ranges = PodRanges.register(context, settings.network().clusterCidr());
        NodeRegistration.register(context, addresses, ranges, settings.nodes());
        NodeStatusController.register(context, addresses, ranges);
        NodeHeartbeats.register(context);
        PodWorkers.register(context, settings);
    }
}
