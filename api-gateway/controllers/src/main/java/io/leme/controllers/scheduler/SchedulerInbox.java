package io.leme.controllers.scheduler;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.scheduler.device.DynamicResources;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.volume.StorageObjects;
import io.leme.controllers.scheduler.volume.VolumePlan;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.EffectiveRequests;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The changes since the scheduling loop last looked. A changed object is noted by its key, at most
/// once, and a pod has at most one write under way; that bounds the inbox.
///
/// Threads: any.
final class SchedulerInbox implements DynamicResources.Listener {
    private final SequencedSet<Notice> notices = new LinkedHashSet<>();
    private volatile Runnable wakeLoop = () -> {};

    sealed interface Notice {}

    record PodChanged(NamespacedName key) implements Notice {}

    record NodeChanged(NamespacedName key) implements Notice {}

    record ClaimChanged(NamespacedName key) implements Notice {}

    /// @param obstacles those that the change of some other object may have removed
    record OtherChanged(Set<Obstacle> obstacles) implements Notice {}

    /// A binding or preemption has failed.
    record WriteFailed(NamespacedName key, String uid, String message) implements Notice {}

    record DeviceClaimChanged(NamespacedName key) implements Notice {}

    /// The claims of an assumed pod are written, so that it can be bound.
    record DevicesWritten(NamespacedName key, String uid, VolumePlan volumes) implements Notice {}

    record VictimsDeleted(NamespacedName key, String uid) implements Notice {}

    void listen(ControllerContext context, StorageObjects storage, Runnable wake) {
        wakeLoop = wake;
        listen(context, ApiKind.NODE, SchedulerInbox::nodeDiffers, NodeChanged::new);
        listen(context, ApiKind.POD, SchedulerInbox::podDiffers, PodChanged::new);
        listen(
                context,
                ApiKind.NAMESPACE,
                (before, after) -> !before.labels().equals(after.labels()),
                _ -> new OtherChanged(Set.of(Obstacle.TOPOLOGY)));
        context.listen(storage.claims(), change -> add(new ClaimChanged(change.object().key())));
        context.listen(
                storage.classes(),
                _ -> add(new OtherChanged(Set.of(Obstacle.CLAIMS, Obstacle.VOLUMES))));
        for (Informer informer :
                List.of(
                        storage.volumes(),
                        storage.attachments(),
                        storage.csiNodes(),
                        storage.csiDrivers(),
                        storage.capacities())) {
            context.listen(informer, _ -> add(new OtherChanged(Set.of(Obstacle.VOLUMES))));
        }
    }

    @Override
    public void changed(Obstacle obstacle) {
        add(new OtherChanged(Set.of(obstacle)));
    }

    @Override
    public void claimChanged(NamespacedName claim) {
        add(new DeviceClaimChanged(claim));
    }

    void add(Notice notice) {
        synchronized (notices) {
            notices.add(notice);
        }
        wakeLoop.run();
    }

    /// Drops the outcomes of writes.
    void forgetWrites() {
        synchronized (notices) {
            notices.removeIf(each ->
                    each instanceof WriteFailed
                            || each instanceof VictimsDeleted
                            || each instanceof DevicesWritten);
        }
    }

    /// The oldest notice.
    @Nullable Notice poll() {
        synchronized (notices) {
            return notices.isEmpty() ? null : notices.removeFirst();
        }
    }

    private void listen(
            ControllerContext context,
            ApiKind kind,
            BiPredicate<KubeObject, KubeObject> differs,
            Function<NamespacedName, Notice> notice) {
        context.listen(
                context.informer(kind),
                change -> {
                    if (!(change
                                    instanceof
                                    InformerEvent.Updated(KubeObject before, KubeObject after))
                            || differs.test(before, after)) {
                        add(notice.apply(change.object().key()));
                    }
                });
    }

    private static boolean nodeDiffers(KubeObject before, KubeObject after) {
        return !before.labels().equals(after.labels())
                || !before.spec().equals(after.spec())
                || !before.asNode().allocatable().equals(after.asNode().allocatable())
                || !before.status().path("images").equals(after.status().path("images"));
    }

    private static boolean podDiffers(KubeObject before, KubeObject after) {
        return before.isTerminating() != after.isTerminating()
                || before.asPod().isTerminal() != after.asPod().isTerminal()
                || !PendingPod.nominatedNode(before).equals(PendingPod.nominatedNode(after))
                || !before.labels().equals(after.labels())
                || !before.spec().equals(after.spec())
                || !PendingPod.generatedClaims(before).equals(PendingPod.generatedClaims(after))
                || !EffectiveRequests.of(before).equals(EffectiveRequests.of(after));
    }
}
