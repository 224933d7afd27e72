package io.leme.controllers.job;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.apiclient.OwnerReference;
import io.leme.machinery.meta.NamespacedName;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Removes the tracking finalizer from pods that no Job will count any more, since they could never
/// be deleted otherwise.
final class OrphanedJobPods extends ObjectController {
    private static final int WORKERS = 4;

    private final Informer jobs;

    private OrphanedJobPods(ControllerContext context) {
        super(context, ApiKind.POD, WORKERS, "job-controller");
        this.jobs = context.informer(ApiKind.JOB);
    }

    static void register(ControllerContext context) {
        var self = new OrphanedJobPods(context);
        Consumer<KubeObject> check =
                pod -> {
                    if (isOrphaned(pod, self.jobs::get)) {
                        self.controller.enqueue(pod.key());
                    }
                };
        context.listen(self.objects, change -> check.accept(change.object()));
        context.listen(
                self.jobs,
                change -> {
                    if (change instanceof InformerEvent.Deleted
                            || Jobs.isFinished(change.object())) {
                        self.objects.controlledBy(change.object()).forEach(check);
                    }
                });
    }

    /// Also asks the server, because the informer may not know a new job yet.
    @Override
    protected void sync(KubeObject pod) {
        if (isOrphaned(pod, jobs::get) && isOrphaned(pod, name -> client.find(ApiKind.JOB, name))) {
            JobPodControl.releaseUnchanged(client, pod);
        }
    }

    private static boolean isOrphaned(
            KubeObject pod, Function<NamespacedName, Optional<KubeObject>> jobs) {
        if (!JobPod.isTracked(pod)) {
            return false;
        }
        if (pod.controller().isEmpty()) {
            return true;
        }
        OwnerReference owner = pod.controller().get();
        return owner.is(ApiKind.JOB)
                && jobs.apply(new NamespacedName(pod.namespace(), owner.name()))
                        .filter(pod::isControlledBy)
                        .map(job -> Jobs.isFinished(job) && !Jobs.isManagedByOther(job))
                        .orElse(true);
    }
}
