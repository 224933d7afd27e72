package io.leme.simulation;

import io.leme.controllers.autoscaling.AutoscalerController;
import io.leme.controllers.certificate.CertificateControllers;
import io.leme.controllers.certificate.WorkerInstaller;
import io.leme.controllers.config.ControlPlaneMachine;
import io.leme.controllers.config.GatewayFacilities;
import io.leme.controllers.config.JoinCredentials;
import io.leme.controllers.config.WorkerSettings;
import io.leme.controllers.daemonset.DaemonSetController;
import io.leme.controllers.deployment.DeploymentController;
import io.leme.controllers.device.DeviceTaintEvictionController;
import io.leme.controllers.device.ResourceClaimController;
import io.leme.controllers.disruption.DisruptionController;
import io.leme.controllers.election.LeaderElector;
import io.leme.controllers.election.Standby;
import io.leme.controllers.endpoint.EndpointMirroringController;
import io.leme.controllers.endpoint.EndpointSliceController;
import io.leme.controllers.endpoint.EndpointsController;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informers;
import io.leme.controllers.informer.WriteRate;
import io.leme.controllers.job.CronJobController;
import io.leme.controllers.job.FinishedJobCleaner;
import io.leme.controllers.job.JobController;
import io.leme.controllers.nodelifecycle.NodeLifecycleController;
import io.leme.controllers.nodelifecycle.PodGarbageCollector;
import io.leme.controllers.nodelifecycle.TaintEvictionController;
import io.leme.controllers.replicaset.ReplicaSetController;
import io.leme.controllers.scheduler.Scheduler;
import io.leme.controllers.statefulset.StatefulSetController;
import io.leme.controllers.volume.AttachDetachController;
import io.leme.controllers.volume.EphemeralClaimController;
import io.leme.controllers.volume.VolumeControllers;
import io.leme.controllers.volume.VolumeEraser;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.backend.SimulatedServices;
import io.leme.machinery.clock.ClockThread;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.User;
import io.leme.simulation.backend.LocalPortSeal;
import io.leme.simulation.backend.LocalPorts;
import io.leme.simulation.backend.ServiceBackends;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.metric.AnnotatedMetrics;
import io.leme.simulation.network.IngressAddresses;
import io.leme.simulation.network.LoadBalancerController;
import io.leme.simulation.network.PodServers;
import io.leme.simulation.network.ServiceProxy;
import io.leme.simulation.node.PodRanges;
import io.leme.simulation.node.SimulatedNodeLifecycle;
import io.leme.simulation.node.SimulatedNodes;
import io.leme.simulation.node.UsageMetrics;
import io.leme.simulation.node.volume.SimulatedProvisioner;
import io.leme.simulation.time.TimeScaleController;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// The running controller manager, scheduler and, in a simulation, nodes.
public final class ClusterComponents implements AutoCloseable {
    private static final Duration IDLE_POLL = Duration.ofMillis(2);

    private final ClusterClock clock;
    private final ControllerContext.Shared shared;
    private final ClockThread thread;
    private final ControllerContext root;
    private final ControllerContext nodes;

    /// @param memory in which the objects of informers count
    public ClusterComponents(
            ApiTransport.Factory api,
            MemoryBudget memory,
            ClusterClock clock,
            GatewayFacilities gateway) {
        var reader = User.authenticated("system:kube-controller-manager", "", List.of());
        var informers = new Informers(api.open(reader, ""), memory::addResident);
        this.clock = clock;
        this.shared = new ControllerContext.Shared(api, informers, clock, new Random(), gateway);
        this.root = new ControllerContext(shared, "leme");
        this.nodes = new ControllerContext(shared, "kubelet");
        this.thread = ClockThread.start(clock);
    }

    /// Moves `clock` to where it was in the last run, so that no timestamp goes back.
    public static void restoreTime(ApiTransport.Factory api, ClusterClock clock) {
        TimeScaleController.restore(api, clock);
    }

    /// The resource usage of the simulated nodes and their pods.
    public UsageMetrics usage() {
        return new UsageMetrics(nodes);
    }

    /// The programs on this machine to which ports of pods lead.
    public LocalPorts localPorts(LocalPortSeal seal) {
        return new LocalPorts(root, seal);
    }

    /// What stands behind the Services of webhooks and aggregated API servers.
    public SimulatedServices services(LocalPorts localPorts, boolean strict) {
        return new ServiceBackends(root, localPorts, strict);
    }

    /// @param servers what the proxy connects clients to
    public void start(SimulationSettings settings, PodServers servers) throws InterruptedException {
        TimeScaleController.register(root, thread, settings.timeScale());
        Standby.register(
                root,
                "kube-controller-manager",
                context -> {
                    addControllers(context, /* simulated= */ true);
                    CertificateControllers.register(
                            context, settings.signer(), settings.network().clusterCidr());
                });
        Standby.register(root, "kube-scheduler", Scheduler::register);
        SimulatedNodes.register(nodes, settings);
        SimulatedProvisioner.register(nodes);
        addNetwork(settings, servers);
        root.start();
        nodes.start();
    }

    /// Lists the simulated state, such as nodes or volumes, that prevents [#startForWorkers].
    public List<String> simulatedState() {
        return WorkerInstaller.simulatedState(root);
    }

    /// Starts the components for real nodes, and none that simulates. They run on one machine of
    /// the cluster at a time.
    ///
    /// @return completes when the token exists and, if this machine leads, the other objects for
    ///   joining and the add-ons
    public CompletableFuture<?> startForWorkers(
            WorkerSettings settings,
            ControlPlaneMachine machine,
            JoinCredentials join,
            LongSupplier nanoTime)
            throws InterruptedException {
        CompletableFuture<?> token = WorkerInstaller.registerToken(root, machine.id(), join);
        var installed = new CompletableFuture<Boolean>();
        var elector =
                new LeaderElector(
                        root,
                        settings.address() + "_" + machine.id(),
                        nanoTime,
                        term -> {
                            addForWorkers(term, settings, machine);
                            var _ =
                                    WorkerInstaller.register(
                                                    term, settings, machine.authorities(), join)
                                            .thenRun(() -> installed.complete(true));
                        });
        root.start();
        return elector.start() ? CompletableFuture.allOf(token, installed) : token;
    }

    /// Those that a node needs to join never stand by, because kube-controller-manager runs its own
    /// only with flags and keys.
    private static void addForWorkers(
            ControllerContext term, WorkerSettings settings, ControlPlaneMachine machine) {
        Standby.register(
                term,
                "kube-controller-manager",
                context -> {
                    context.limitWrites(WriteRate.OF_CONTROLLER);
                    addControllers(context, /* simulated= */ false);
                    AttachDetachController.register(
                            context, /* disableForceDetachOnTimeout= */ false);
                });
        Standby.register(
                term,
                "kube-scheduler",
                context -> {
                    context.limitWrites(WriteRate.OF_SCHEDULER);
                    Scheduler.register(context);
                });
        term.limitWrites(WriteRate.OF_CONTROLLER);
        CertificateControllers.registerIssuers(
                term, Optional.of(machine.signer()), Optional.of(machine.tokenKeys()));
        PodRanges.register(term, settings.clusterCidr());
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

    /// The controllers that kube-controller-manager replaces.
    private static void addControllers(ControllerContext context, boolean simulated) {
        DeploymentController.register(context);
        ReplicaSetController.register(context);
        ReplicaSetController.registerForReplicationControllers(context);
        StatefulSetController.register(context);
        DaemonSetController.register(context);
        JobController.register(context);
        CronJobController.register(context);
        FinishedJobCleaner.register(context);
        EndpointSliceController.register(context);
        EndpointsController.register(context);
        EndpointMirroringController.register(context);
        DisruptionController.register(context);

        if (simulated) {
            SimulatedNodeLifecycle.register(context);
            AnnotatedMetrics.register(context);
        } else {
            NodeLifecycleController.register(context);
            AutoscalerController.register(context);
        }
        TaintEvictionController.register(context);
        PodGarbageCollector.register(context);
        VolumeControllers.registerBinder(
                context, simulated ? SimulatedProvisioner.ERASER : VolumeEraser.NONE);
        VolumeControllers.registerExpander(context);
        EphemeralClaimController.register(context);
        ResourceClaimController.register(context);
        DeviceTaintEvictionController.register(context);
    }

    /// Whether no component has work to do now.
    public boolean isIdle() {
        return clock.isIdle();
    }

    /// Stops all syncs for a reset of the cluster, and keeps its time from running faster.
    ///
    /// @return false if a sync has outlasted the bound; there is no pause then
    public boolean pause(Duration bound) throws InterruptedException {
        boolean paused = shared.informers().pause().begin(bound);
        if (paused) {
            clock.beginWork();
        }
        return paused;
    }

    /// Ends the pause, on the thread that began it.
    public void resume() {
        try {
            shared.informers().pause().end();
        } finally {
            clock.endWork();
        }
    }

    /// Waits until no component has work to do, but at most for `bound`.
    public void awaitIdle(Duration bound) throws InterruptedException {
        var limit = new WaitLimit(bound);
        while (!clock.isIdle() && !limit.isOver()) {
            Thread.sleep(IDLE_POLL);
        }
    }

    @Override
    public void close() {
        root.close();
        nodes.close();
        thread.close();
        shared.informers().close();
    }
}
