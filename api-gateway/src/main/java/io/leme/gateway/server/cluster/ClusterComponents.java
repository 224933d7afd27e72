package io.leme.gateway.server.cluster;

import io.leme.gateway.authn.User;
import io.leme.gateway.clock.ClockThread;
import io.leme.gateway.clock.ClusterClock;
import io.leme.gateway.config.SimulationSettings;
import io.leme.gateway.controller.autoscaling.AutoscalerController;
import io.leme.gateway.controller.certificate.CertificateControllers;
import io.leme.gateway.controller.cronjob.CronJobController;
import io.leme.gateway.controller.daemonset.DaemonSetController;
import io.leme.gateway.controller.deployment.DeploymentController;
import io.leme.gateway.controller.disruption.DisruptionController;
import io.leme.gateway.controller.election.Standby;
import io.leme.gateway.controller.endpoint.EndpointControllers;
import io.leme.gateway.controller.job.JobController;
import io.leme.gateway.controller.nodelifecycle.NodeControllers;
import io.leme.gateway.controller.replicaset.ReplicaSetController;
import io.leme.gateway.controller.statefulset.StatefulSetController;
import io.leme.gateway.controller.time.TimeScaleController;
import io.leme.gateway.controller.volume.VolumeControllers;
import io.leme.gateway.informer.ControllerContext;
import io.leme.gateway.informer.Informers;
import io.leme.gateway.node.SimulatedNodes;
import io.leme.gateway.node.volume.SimulatedProvisioner;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.scheduler.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/// The running controller manager, scheduler and simulated nodes.
public final class ClusterComponents implements AutoCloseable {
    private static final Duration IDLE_POLL = Duration.ofMillis(2);

    private final ClusterClock clock;
    private final ControllerContext.Shared shared;
    private final ClockThread thread;
    private final ControllerContext root;
    private final ControllerContext nodes;

    public ClusterComponents(ServedApi api, ClusterClock clock) {
        var reader = User.authenticated("system:kube-controller-manager", "", List.of());
        var informers = new Informers(api.open(reader, ""), api.memory()::addResident);
        this.clock = clock;
        this.shared = new ControllerContext.Shared(api, informers, clock, new Random());
        this.root = new ControllerContext(shared, "leme");
        this.nodes = new ControllerContext(shared, "kubelet");
        this.thread = ClockThread.start(clock);
    }

    /// Moves `clock` to where it was in the last run, so that no timestamp goes back.
    public static void restoreTime(ServedApi api, ClusterClock clock) {
        TimeScaleController.restore(api, clock);
    }

    /// The resources that simulated nodes add to the API.
    public List<Resource> resources() {
        return SimulatedMetrics.resources(nodes);
    }

    public void start(SimulationSettings settings) throws InterruptedException {
        TimeScaleController.register(root, thread, settings.timeScale());
        Standby.register(
                root,
                shared,
                "kube-controller-manager",
                context -> addControllers(context, settings));
        Standby.register(root, shared, "kube-scheduler", Scheduler::register);
        SimulatedNodes.register(nodes, settings);
        SimulatedProvisioner.register(nodes);
        root.start();
        nodes.start();
    }

    /// The controllers that kube-controller-manager replaces.
    private static void addControllers(ControllerContext context, SimulationSettings settings) {
        DeploymentController.register(context);
        ReplicaSetController.register(context);
        StatefulSetController.register(context);
        DaemonSetController.register(context);
        JobController.register(context);
        CronJobController.register(context);
        EndpointControllers.register(context);
        DisruptionController.register(context);
        AutoscalerController.register(context);
        NodeControllers.register(context);
        VolumeControllers.register(context);
        CertificateControllers.register(context, settings.signer());
    }

    /// Waits until no component has work to do, but at most for `bound`.
    public void awaitIdle(Duration bound) throws InterruptedException {
        long deadline = System.nanoTime() + bound.toNanos();
        while (!clock.isIdle() && System.nanoTime() - deadline < 0) {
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
