package io.leme.simulation.controller.deployment;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.simulation.controller.owner.Ownership;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.EventRecorder;
import io.leme.simulation.informer.Informer;
import java.util.List;

/// Syncs a Deployment when it or one of its ReplicaSets changes, and at its progress deadline.
public final class DeploymentController {
    private static final String NAME = "deployment-controller";
    private static final int WORKERS = 5;

    private final ControllerContext context;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer deployments;
    private final Ownership ownership;
    private final Controller controller;

    private DeploymentController(ControllerContext context) {
        this.context = context;
        this.client = context.clientOf(NAME);
        this.events = context.events(client, NAME);
        this.deployments = context.informer(ApiKind.DEPLOYMENT);
        this.ownership = new Ownership(client, context.informer(ApiKind.REPLICA_SET));
        this.controller =
                context.controller(
                        NAME, WORKERS, key -> deployments.get(key).ifPresent(this::sync));
    }

    public static void register(ControllerContext context) {
        new DeploymentController(context).listen();
    }

    private void listen() {
        controller.watch(deployments);
        ownership.watch(context, controller, deployments);
    }

    private void sync(KubeObject deployment) {
        List<KubeObject> sets = ownership.claim(deployment);
        new DeploymentSync(client, events, deployment, sets, context.now())
                .run()
                .ifPresent(deadline -> controller.enqueueAt(deployment.key(), deadline));
    }
}
