package io.leme.launcher.cluster;

import io.leme.gateway.http.RequestInterceptor;
import io.leme.gateway.http.connect.ContainerSimulation;
import io.leme.gateway.inprocess.ServedApi;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.server.ApiExtension;
import io.leme.gateway.server.GatewayServer;
import io.leme.machinery.clock.ClusterClock;
import io.leme.simulation.ClusterComponents;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The simulated cluster, as an extension of a gateway in the same process.
public record SimulatedCluster(
        ClusterComponents components, ContainerSimulation simulation, SimulationApi control)
        implements ApiExtension {
    /// Lets the gateway serve with the cluster's clock, metrics and containers, and returns when it
    /// is ready. The cluster's components are not started yet.
    public static SimulatedCluster servedBy(GatewayServer gateway)
            throws IOException, InterruptedException {
        var clock = new ClusterClock(Clock.systemUTC());
        return gateway.serve(clock, api -> attach(api, clock));
    }

    private static SimulatedCluster attach(ServedApi api, ClusterClock clock) {
        ClusterComponents.restoreTime(api, clock);
        return new SimulatedCluster(
                new ClusterComponents(api, api.memory(), clock),
                SimulationAdapter.of(api.catalog(), clock),
                SimulationApi.attach(api, clock));
    }

    @Override
    public List<Resource> resources() {
        List<Resource> resources = new ArrayList<>(SimulatedMetrics.resources(components.usage()));
        resources.addAll(control.resources());
        return resources;
    }

    @Override
    public Optional<RequestInterceptor> interceptor() {
        return control.interceptor();
    }

    @Override
    public Optional<ContainerSimulation> containers() {
        return Optional.of(simulation);
    }

    @Override
    public void close() {
        components.close();
    }
}
