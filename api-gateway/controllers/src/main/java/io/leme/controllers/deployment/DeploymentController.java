package io.leme.controllers.deployment;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.owner.Deadlines;
import io.leme.controllers.owner.Ownership;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;

/// Syncs a Deployment when it or one of its ReplicaSets changes, and at its progress deadline.
public final class DeploymentController extends ObjectController {
    private static final int WORKERS = 5;

    private final Ownership ownership;

    private DeploymentController(ControllerContext context) {
        super(context, ApiKind.DEPLOYMENT, WORKERS, "deployment-controller");
        this.ownership = new Ownership(client, context.informer(ApiKind.REPLICA_SET));
    }

    public static void register(ControllerContext context) {
        var self = new DeploymentController(context);
        self.controller.watch(self.objects);
        self.ownership.watch(context, self.controller, self.objects);
    }

    @Override
    protected void sync(KubeObject deployment) {
        List<KubeObject> sets = ownership.claim(deployment);
        var deadlines = new Deadlines(controller, deployment.key());
        new DeploymentSync(client, events, deployment, sets, deadlines, context.now())
                .run()
                .ifPresent(deadline -> controller.enqueueAt(deployment.key(), deadline));
    }
}
