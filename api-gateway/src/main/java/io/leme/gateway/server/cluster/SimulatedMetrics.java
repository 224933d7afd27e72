package io.leme.gateway.server.cluster;

import io.leme.gateway.informer.ControllerContext;
import io.leme.gateway.registry.Resource;
import java.util.List;

/// The resources of `metrics.k8s.io`.
final class SimulatedMetrics {
    private SimulatedMetrics() {}

    static List<Resource> resources(ControllerContext context) {
        return List.of();
    }
}
