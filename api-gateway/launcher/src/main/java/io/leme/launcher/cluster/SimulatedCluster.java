package io.leme.launcher.cluster;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.http.RequestInterceptor;
import io.leme.gateway.http.connect.ContainerSimulation;
import io.leme.gateway.inprocess.ServedApi;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.server.ApiExtension;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.server.snapshot.ResetParticipant;
import io.leme.machinery.backend.SimulatedServices;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.meta.BuiltInController;
import io.leme.simulation.ClusterComponents;
import io.leme.simulation.backend.LocalPortSeal;
import io.leme.simulation.backend.LocalPorts;
import io.leme.simulation.backend.ServiceBackends;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.node.stream.SimulatedContainers;
import io.leme.simulation.node.stream.shell.WrittenFiles;
import io.leme.simulation.time.TimeScaleController;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The simulated cluster, as an extension of a gateway in the same process.
public record SimulatedCluster(
        ClusterComponents components,
        SimulationAdapter simulation,
        SimulationApi control,
        SimulatedServices services,
        AdmissionPlugin localPorts)
        implements ApiExtension {
    /// Lets the gateway serve with the cluster's clock, metrics and containers, and returns when it
    /// is ready. The cluster's components are not started yet.
    public static SimulatedCluster servedBy(GatewayServer gateway, SimulationSettings settings)
            throws IOException, InterruptedException {
        var clock = new ClusterClock(Clock.systemUTC(), System::nanoTime);
        return gateway.serve(clock, api -> attach(api, clock, settings));
    }

    private static SimulatedCluster attach(
            ServedApi api, ClusterClock clock, SimulationSettings settings) {
        TimeScaleController.restore(api, clock);
        var runtime = WorkerCluster.runtime(api, clock);
        var seal = LocalPortSeal.of(settings);
        var localPorts = new LocalPorts(runtime.root(), seal);
        return new SimulatedCluster(
                new ClusterComponents(runtime),
                SimulationAdapter.of(api.catalog(), clock, localPorts::find),
                new SimulationApi(api, clock),
                new ServiceBackends(runtime.root(), localPorts, settings.strict()),
                new LocalPortPlugin(api.authorizer(), seal));
    }

    /// Starts the cluster's components.
    public void start(SimulationSettings settings, Set<BuiltInController> enabled)
            throws InterruptedException {
        components.start(settings, enabled, new SimulatedPodServers(simulation));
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
    public Optional<AdmissionPlugin> admission() {
        return Optional.of(localPorts);
    }

    @Override
    public Optional<ResetParticipant> resetParticipant() {
        return Optional.of(new SimulationReset(components, simulation.containers()));
    }

    @Override
    public void close() {
        components.close();
    }

    /// Lets the simulated components and the files of their containers take part in resets.
    record SimulationReset(ClusterComponents components, SimulatedContainers containers)
            implements ResetParticipant {
        @Override
        public boolean isIdle() {
            return components.isIdle();
        }

        @Override
        public Saved save() {
            WrittenFiles.Saved files = containers.saveFiles();
            return new Saved(files.bytes(), files.restore());
        }

        @Override
        public boolean pause(Duration bound) throws InterruptedException {
            return components.pause(bound);
        }

        @Override
        public void resume() {
            components.resume();
        }
    }
}
