package io.leme.simulation;

import io.leme.controllers.ControllerRuntime;
import io.leme.controllers.ControllerSet;
import io.leme.controllers.certificate.ClusterInfoPublisher;
import io.leme.controllers.certificate.KubeadmObjects;
import io.leme.controllers.election.Standby;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.scheduler.Scheduler;
import io.leme.controllers.volume.VolumeControllers;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.meta.BuiltInController;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.metric.AnnotatedMetrics;
import io.leme.simulation.network.IngressAddresses;
import io.leme.simulation.network.LoadBalancerController;
import io.leme.simulation.network.PodServers;
import io.leme.simulation.network.ServiceProxy;
import io.leme.simulation.node.SimulatedNodeLifecycle;
import io.leme.simulation.node.SimulatedNodes;
import io.leme.simulation.node.UsageMetrics;
import io.leme.simulation.node.volume.SimulatedProvisioner;
import io.leme.simulation.time.TimeScaleController;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// The running controller manager, scheduler and nodes of a simulation.
public final class ClusterComponents implements AutoCloseable {
    private final ControllerRuntime runtime;
    private final ClusterClock clock;
    private final ControllerContext root;
    private final ControllerContext nodes;

    /// @param runtime is closed with this
    public ClusterComponents(ControllerRuntime runtime) {
        this.runtime = runtime;
        this.root = runtime.root();
        this.clock = root.clock();
        this.nodes = root.newComponent("kubelet");
    }

    /// The resource usage of the simulated nodes and their pods.
    public UsageMetrics usage() {
        return new UsageMetrics(nodes);
    }

    /// @param servers what the proxy connects clients to
    public void start(
            SimulationSettings settings, Set<BuiltInController> enabled, PodServers servers)
            throws InterruptedException {
        TimeScaleController.register(root, runtime.thread(), settings.timeScale());
        Standby.register(
                root,
                "kube-controller-manager",
                Standby.FirstRenewal.AS_WRITTEN,
                context -> addControllers(context, settings, enabled));
        if (enabled.contains(BuiltInController.SCHEDULER)) {
            Standby.register(
                    root, "kube-scheduler", Standby.FirstRenewal.AS_WRITTEN, Scheduler::register);
        }
        SimulatedNodes.register(nodes, settings);
        SimulatedProvisioner.register(nodes);
        addNetwork(settings, servers);
        root.start();
        nodes.start();
    }

    private void addNetwork(SimulationSettings settings, PodServers servers) {
        NetworkSettings.ProxyMode proxy = settings.network().proxy();
        boolean external = proxy == NetworkSettings.ProxyMode.ALL;
        if (proxy != NetworkSettings.ProxyMode.OFF) {
            ServiceProxy.register(root, external, servers);
        }
        if (!settings.strict()) {
            IngressAddresses.register(root);
            if (!external) {
                LoadBalancerController.register(root);
            }
        }
    }

    /// The controllers that kube-controller-manager replaces. Simulated volumes are not attached.
    private static void addControllers(
            ControllerContext component,
            SimulationSettings settings,
            Set<BuiltInController> enabled) {
        ControllerSet.standard(/* disableForceDetachOnTimeout= */ false)
                .with(BuiltInController.ATTACH_DETACH, _ -> {})
                .with(BuiltInController.NODE_LIFECYCLE, SimulatedNodeLifecycle::register)
                .with(BuiltInController.AUTOSCALER, AnnotatedMetrics::register)
                .with(
                        BuiltInController.VOLUME_BINDER,
                        context -> VolumeControllers.registerBinder(context, /* hasFiles= */ false))
                .register(component, enabled);
        ControllerSet.issuers(settings.signer(), Optional.empty()).register(component, enabled);
        ClusterInfoPublisher.register(component);
        KubeadmObjects.register(component, settings.network().clusterCidr());
    }

    /// Whether no component has work to do now.
    public boolean isIdle() {
        return clock.isIdle();
    }

    /// Stops all syncs for a reset of the cluster, and keeps its time from running faster.
    ///
    /// @return false if a sync has outlasted the bound; there is no pause then
    public boolean pause(Duration bound) throws InterruptedException {
        boolean paused = runtime.pause().begin(bound);
        if (paused) {
            clock.beginWork();
        }
        return paused;
    }

    /// Ends the pause, on the thread that began it.
    public void resume() {
        try {
            runtime.pause().end();
        } finally {
            clock.endWork();
        }
    }

    /// Waits until no component has work to do, but at most for `bound`.
    public void awaitIdle(Duration bound) throws InterruptedException {
        runtime.awaitIdle(bound);
    }

    @Override
    public void close() {
        nodes.close();
        runtime.close();
    }
}
