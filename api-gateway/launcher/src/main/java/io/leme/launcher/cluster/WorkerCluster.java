package io.leme.launcher.cluster;

import io.leme.controllers.ControllerRuntime;
import io.leme.controllers.config.ControlPlaneMachine;
import io.leme.controllers.config.GatewayFacilities;
import io.leme.controllers.config.JoinCredentials;
import io.leme.controllers.config.WorkerSettings;
import io.leme.gateway.inprocess.ServedApi;
import io.leme.gateway.server.ApiExtension;
import io.leme.gateway.server.GatewayServer;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.meta.BuiltInController;
import java.io.IOException;
import java.time.Clock;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The controllers and the scheduler for real nodes. They end with the gateway, and add nothing to
/// its API.
public record WorkerCluster(ControllerRuntime components) implements ApiExtension {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerCluster.class);
    private static final long INSTALLATION_WAIT_SECONDS = 30;

    /// Returns when the gateway is ready. The components are not started yet.
    public static WorkerCluster servedBy(GatewayServer gateway)
            throws IOException, InterruptedException {
        Clock clock = Clock.systemUTC();
        return gateway.serve(
                clock,
                api -> new WorkerCluster(runtime(api, new ClusterClock(clock, System::nanoTime))));
    }

    static ControllerRuntime runtime(ServedApi api, ClusterClock clock) {
        var facilities =
                new GatewayFacilities(api.features(), api.aggregated(), new LazyDeviceMatcher());
        return new ControllerRuntime(api, api.memory(), clock, facilities);
    }

    /// Returns when the token and the add-ons exist, or else after a bounded wait with a warning.
    /// Does not wait for the add-ons if another machine runs the controllers.
    public void start(
            WorkerSettings settings,
            ControlPlaneMachine machine,
            JoinCredentials join,
            Set<BuiltInController> enabled)
            throws InterruptedException {
        try {
            components
                    .startForWorkers(settings, machine, join, enabled, System::nanoTime)
                    .get(INSTALLATION_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException _) {
            LOG.warn("The join token or the add-ons are not written yet; the attempts go on");
        }
    }

    @Override
    public void close() {
        components.close();
    }
}
