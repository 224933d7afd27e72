package io.leme.simulation.node;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.ipam.PodRanges;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.simulation.config.SimulationSettings;

/// Starts the simulated nodes.
public final class SimulatedNodes {

    private SimulatedNodes() {}

    public static void register(ControllerContext context, SimulationSettings settings) {
        Informer nodes = context.informer(ApiKind.NODE);
        var addresses = new AddressPool(nodes);
        PodRanges ranges = PodRanges.register(context, settings.network().clusterCidr());
        new NodeRegistration(context, nodes, addresses, ranges).register(settings.nodes());
        new NodeStatusController(context, nodes, addresses, ranges).register();
        NodeHeartbeats.register(context);
        PodWorkers.register(context, settings);
    }
}
