package io.leme.controllers;

import io.leme.controllers.certificate.WorkerInstaller;
import io.leme.controllers.config.ControlPlaneMachine;
import io.leme.controllers.config.GatewayFacilities;
import io.leme.controllers.config.JoinCredentials;
import io.leme.controllers.config.WorkerSettings;
import io.leme.controllers.election.LeaderElector;
import io.leme.controllers.election.Standby;
import io.leme.controllers.informer.ComponentPause;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informers;
import io.leme.controllers.informer.WriteRate;
import io.leme.controllers.ipam.PodRanges;
import io.leme.controllers.scheduler.Scheduler;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.clock.ClockThread;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// The informers and timers that the components of a process share, and the start of the components
/// for real nodes.
public final class ControllerRuntime implements AutoCloseable {
    private static final Duration IDLE_POLL = Duration.ofMillis(2);

    private final ClusterClock clock;
    private final Informers informers;
    private final ClockThread thread;
    private final ControllerContext root;

    /// @param memory in which the objects of informers count
    public ControllerRuntime(
            ApiTransport.Factory api,
            MemoryBudget memory,
            ClusterClock clock,
            GatewayFacilities gateway) {
        var reader = User.authenticated("system:kube-controller-manager", "", List.of());
        this.informers = new Informers(api.open(reader, ""), memory::addResident);
        this.clock = clock;
        var shared = new ControllerContext.Shared(api, informers, clock, new Random(), gateway);
        this.root = new ControllerContext(shared, "leme");
        this.thread = ClockThread.start(clock);
    }

    /// The component that lasts until this is closed.
    public ControllerContext root() {
        return root;
    }

    public ClockThread thread() {
        return thread;
    }

    public ComponentPause pause() {
        return informers.pause();
    }

    /// Starts the components for real nodes, which run on one machine of the cluster at a time.
    ///
    /// @return completes when the token exists and, if this machine leads, the other objects for
    ///   joining and the add-ons
    public CompletableFuture<?> startForWorkers(
            WorkerSettings settings,
            ControlPlaneMachine machine,
            JoinCredentials join,
            Set<BuiltInController> enabled,
            LongSupplier nanoTime)
            throws InterruptedException {
        CompletableFuture<?> token =
                WorkerInstaller.registerToken(root, machine.id(), join, settings.tokenTtl());
        var installed = new CompletableFuture<Boolean>();
        var elector =
                new LeaderElector(
                        root,
                        settings.address() + "_" + machine.id(),
                        nanoTime,
                        term -> {
                            addForWorkers(term, settings, machine, enabled);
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
            ControllerContext term,
            WorkerSettings settings,
            ControlPlaneMachine machine,
            Set<BuiltInController> enabled) {
        Standby.register(
                term,
                "kube-controller-manager",
                Standby.FirstRenewal.START,
                context -> {
                    context.limitWrites(WriteRate.OF_CONTROLLER);
                    ControllerSet.standard(settings.disableForceDetachOnTimeout())
                            .register(context, enabled);
                });
        if (enabled.contains(BuiltInController.SCHEDULER)) {
            Standby.register(
                    term,
                    "kube-scheduler",
                    Standby.FirstRenewal.START,
                    context -> {
                        context.limitWrites(WriteRate.OF_SCHEDULER);
                        Scheduler.register(context);
                    });
        }
        term.limitWrites(WriteRate.OF_CONTROLLER);
        ControllerSet.issuers(Optional.of(machine.signer()), Optional.of(machine.tokenKeys()))
                .with(
                        BuiltInController.NODE_IPAM,
                        context -> PodRanges.register(context, settings.clusterCidr()))
                .register(term, enabled);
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
        thread.close();
        informers.close();
    }
}
