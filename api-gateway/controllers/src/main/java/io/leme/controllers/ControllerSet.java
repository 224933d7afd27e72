package io.leme.controllers;

import io.leme.controllers.autoscaling.AutoscalerController;
import io.leme.controllers.certificate.AccountTokenSecrets;
import io.leme.controllers.certificate.BootstrapSigner;
import io.leme.controllers.certificate.BootstrapTokenCleaner;
import io.leme.controllers.certificate.CsrApprover;
import io.leme.controllers.certificate.CsrCleaner;
import io.leme.controllers.certificate.CsrSigner;
import io.leme.controllers.daemonset.DaemonSetController;
import io.leme.controllers.deployment.DeploymentController;
import io.leme.controllers.device.DeviceTaintEvictionController;
import io.leme.controllers.device.ResourceClaimController;
import io.leme.controllers.disruption.DisruptionController;
import io.leme.controllers.endpoint.EndpointMirroringController;
import io.leme.controllers.endpoint.EndpointSliceController;
import io.leme.controllers.endpoint.EndpointsController;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.job.CronJobController;
import io.leme.controllers.job.FinishedJobCleaner;
import io.leme.controllers.job.JobController;
import io.leme.controllers.nodelifecycle.NodeLifecycleController;
import io.leme.controllers.nodelifecycle.PodGarbageCollector;
import io.leme.controllers.nodelifecycle.TaintEvictionController;
import io.leme.controllers.replicaset.ReplicaSetController;
import io.leme.controllers.statefulset.StatefulSetController;
import io.leme.controllers.volume.AttachDetachController;
import io.leme.controllers.volume.EphemeralClaimController;
import io.leme.controllers.volume.VolumeControllers;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Controllers by name, of which a component runs those that `--controllers` selects.
public final class ControllerSet {
    private final Map<BuiltInController, Consumer<ControllerContext>> controllers =
            new EnumMap<>(BuiltInController.class);

    private ControllerSet() {}

    /// Those that kube-controller-manager runs without further flags.
    public static ControllerSet standard(boolean disableForceDetachOnTimeout) {
        return new ControllerSet()
                .with(BuiltInController.DEPLOYMENT, DeploymentController::register)
                .with(BuiltInController.REPLICA_SET, ReplicaSetController::register)
                .with(
                        BuiltInController.REPLICATION_CONTROLLER,
                        ReplicaSetController::registerForReplicationControllers)
                .with(BuiltInController.STATEFUL_SET, StatefulSetController::register)
                .with(BuiltInController.DAEMON_SET, DaemonSetController::register)
                .with(BuiltInController.JOB, JobController::register)
                .with(BuiltInController.CRON_JOB, CronJobController::register)
                .with(BuiltInController.FINISHED_JOBS, FinishedJobCleaner::register)
                .with(BuiltInController.ENDPOINT_SLICES, EndpointSliceController::register)
                .with(BuiltInController.ENDPOINTS, EndpointsController::register)
                .with(BuiltInController.ENDPOINT_MIRRORING, EndpointMirroringController::register)
                .with(BuiltInController.DISRUPTION, DisruptionController::register)
                .with(BuiltInController.AUTOSCALER, AutoscalerController::register)
                .with(BuiltInController.NODE_LIFECYCLE, NodeLifecycleController::register)
                .with(BuiltInController.TAINT_EVICTION, TaintEvictionController::register)
                .with(BuiltInController.POD_GARBAGE, PodGarbageCollector::register)
                .with(
                        BuiltInController.VOLUME_BINDER,
                        context -> VolumeControllers.registerBinder(context, /* hasFiles= */ true))
                .with(BuiltInController.VOLUME_EXPANDER, VolumeControllers::registerExpander)
                .with(BuiltInController.EPHEMERAL_VOLUMES, EphemeralClaimController::register)
                .with(
                        BuiltInController.ATTACH_DETACH,
                        context ->
                                AttachDetachController.register(
                                        context, disableForceDetachOnTimeout))
                .with(BuiltInController.RESOURCE_CLAIMS, ResourceClaimController::register)
                .with(
                        BuiltInController.DEVICE_TAINT_EVICTION,
                        DeviceTaintEvictionController::register);
    }

    /// Those that hand out and remove credentials.
    ///
    /// @param signer the CA that signs; without one, approved requests stay unsigned
    /// @param tokenKeys the file whose first certificate has the key of new service account tokens
    public static ControllerSet issuers(Optional<IdentityFiles> signer, Optional<Path> tokenKeys) {
        return new ControllerSet()
                .with(BuiltInController.CSR_APPROVER, CsrApprover::register)
                .with(
                        BuiltInController.CSR_SIGNER,
                        context -> signer.ifPresent(ca -> CsrSigner.register(context, ca)))
                .with(BuiltInController.CSR_CLEANER, CsrCleaner::register)
                .with(BuiltInController.BOOTSTRAP_SIGNER, BootstrapSigner::register)
                .with(BuiltInController.TOKEN_CLEANER, BootstrapTokenCleaner::register)
                .with(
                        BuiltInController.ACCOUNT_TOKENS,
                        context -> AccountTokenSecrets.register(context, tokenKeys));
    }

    /// Adds or replaces a controller.
    public ControllerSet with(BuiltInController name, Consumer<ControllerContext> registration) {
        controllers.put(name, registration);
        return this;
    }

    public void register(ControllerContext context, Set<BuiltInController> enabled) {
        controllers.forEach((name, registration) -> {
            if (enabled.contains(name)) {
                registration.accept(context);
            }
        });
    }
}
