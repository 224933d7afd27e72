package io.leme.controllers.scheduler;

import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.scheduler.PodTracker.RetryHints;
import io.leme.controllers.scheduler.SchedulerInbox.Notice;
import io.leme.controllers.scheduler.device.AllocationException;
import io.leme.controllers.scheduler.device.DynamicResources;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.ClusterModel;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PodFootprint;
import io.leme.controllers.scheduler.volume.StorageObjects;
import io.leme.controllers.scheduler.volume.VolumePlan;
import io.leme.controllers.scheduler.volume.VolumeReservations;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.placement.DeviceClaims;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The scheduling loop: applies the changes from the inbox, and schedules one pending pod after the
/// other.
///
/// Threads: one at a time, as the sync of a single key.
public final class Scheduler {

    /// The `schedulerName` of its pods, and the source of its events.
    static final String NAME = "default-scheduler";

    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
    private static final NamespacedName KEY = new NamespacedName("", "loop");

    /// A sync ends after this many attempts, so that the informers catch up with the writes.
    private static final int ATTEMPTS_PER_SYNC = 100;

    private final ClusterModel model = new ClusterModel();
    private final SchedulingQueue queue = new SchedulingQueue();
    private final SchedulerInbox inbox = new SchedulerInbox();
    private final PodBinder binder;
    private final FailureWriter failures;
    private final DynamicResources devices;
    private final Informer pods;
    private final Informer nodes;
    private final ControllerContext context;
    private final PodTracker tracker;
    private final NodeSearch search;
    private final Controller controller;

    private Scheduler(ControllerContext context, StorageObjects storage) {
        ApiClient client =
                context.client(User.authenticated("system:kube-scheduler", "", List.of()));
        var reservations = new VolumeReservations();
        var hints = new RetryHints(context.informer(ApiKind.NAMESPACE));
        this.binder = new PodBinder(context, client, storage, inbox);
        this.failures = new FailureWriter(context, client, inbox);
        this.devices = new DynamicResources(context, client, inbox);
        this.pods = context.informer(ApiKind.POD);
        this.nodes = context.informer(ApiKind.NODE);
        this.context = context;
        this.tracker = new PodTracker(model, queue, reservations, hints);
        this.search = new NodeSearch(context, model, storage, reservations, devices);
        this.controller = context.controller("scheduler", 1, _ -> sync());
        context.onReset(this::requeueAll);
    }

    public static void register(ControllerContext context) {
        StorageObjects storage = StorageObjects.of(context);
        var loop = new Scheduler(context, storage);
        loop.inbox.listen(context, storage, loop::wake);
    }

    /// Takes back all decisions that are not written yet.
    private void requeueAll() {
        inbox.forgetWrites();
        for (NamespacedName key : queue.keys()) {
            tracker.update(key, Optional.empty());
            inbox.add(new SchedulerInbox.PodChanged(key));
        }
    }

    /// Threads: any.
    private void wake() {
        controller.enqueue(KEY);
    }

    private void sync() {
        for (int i = 0; i < ATTEMPTS_PER_SYNC; i++) {
            MonotonicTime now = context.unscaledMonotonic();
            QueuedPod next = Informer.ignoringUnreadable(() -> takeNext(now)).orElse(null);
            if (next == null) {
                queue.nextBackoffEnd()
                        .ifPresent(end -> controller.enqueueAfterWallTime(KEY, now.until(end)));
                return;
            }
            schedule(next);
        }
        wake();
    }

    /// Applies the changes first. An object that can't be read stays in the model with its last
    /// state.
    private Optional<QueuedPod> takeNext(MonotonicTime now) {
        for (Notice notice = inbox.poll(); notice != null; notice = inbox.poll()) {
            apply(notice);
        }
        return Optional.ofNullable(queue.poll(now));
    }

    private void apply(Notice notice) {
        switch (notice) {
            case SchedulerInbox.PodChanged(NamespacedName key) ->
                    tracker.update(key, pods.get(key));
            case SchedulerInbox.NodeChanged(NamespacedName key) -> {
                if (model.updateNode(key.name(), nodes.get(key))) {
                    queue.hint(_ -> true);
                }
            }
            case SchedulerInbox.ClaimChanged(NamespacedName key) ->
                    queue.hint(queued -> queued.pod.footprint().claims().contains(key));
            case SchedulerInbox.OtherChanged(Set<Obstacle> obstacles) ->
                    queue.hint(queued -> !Collections.disjoint(queued.obstacles, obstacles));
            case SchedulerInbox.WriteFailed(NamespacedName key, String uid, String message) ->
                    queued(key, uid).ifPresent(queued -> fail(queued, message));
            case SchedulerInbox.DeviceClaimChanged(NamespacedName key) ->
                    queue.hint(queued ->
                            queued.isBlockedBy(Obstacle.DEVICES)
                                    && DeviceClaims.of(queued.pod.object()).contains(key));
            case SchedulerInbox.DevicesWritten(
                            NamespacedName key,
                            String uid,
                            VolumePlan volumes) ->
                    queued(key, uid).ifPresent(queued -> binder.bind(queued.pod.object(), volumes));
            case SchedulerInbox.VictimsDeleted(NamespacedName key, String uid) ->
                    queued(key, uid).ifPresent(queue::endPreempting);
        }
    }

    private Optional<QueuedPod> queued(NamespacedName key, String uid) {
        return queue.get(key).filter(queued -> queued.pod.object().uid().equals(uid));
    }

    private void schedule(QueuedPod queued) {
        Verdict verdict;
        try {
            verdict = search.attempt(queued.pod);
        } catch (AllocationException | ApiException failure) {
            fail(queued, String.valueOf(failure.getMessage()));
            return;
        } catch (RuntimeException broken) {
            if (queued.errors == 0) {
                LOG.warn("Scheduling failed on {}, will retry.", queued.pod.object(), broken);
            }
            fail(queued, broken.toString());
            return;
        }
        switch (verdict) {
            case Verdict.Fits fits -> {
                tracker.assume(queued.pod, fits.volumes());
                failures.cancel(queued.pod.key());
                bind(queued.pod.object(), fits);
            }
            case Verdict.AwaitsClaim _ -> queue.await(queued, Set.of(Obstacle.DEVICES));
            case Verdict.FitsNowhere nowhere -> reject(queued, nowhere);
            case Verdict.Preempts preempts -> preempt(queued, preempts);
        }
    }

    private void bind(KubeObject pod, Verdict.Fits fits) {
        if (fits.devices().isEmpty()) {
            binder.bind(pod, fits.volumes());
            return;
        }
        devices.write(
                fits.devices().get(),
                () ->
                        inbox.add(
                                new SchedulerInbox.DevicesWritten(
                                        pod.key(), pod.uid(), fits.volumes())),
                message ->
                        inbox.add(new SchedulerInbox.WriteFailed(pod.key(), pod.uid(), message)));
    }

    private void reject(QueuedPod queued, Verdict.FitsNowhere verdict) {
        if (!verdict.keepsNomination()) {
            tracker.nominate(queued.pod.footprint(), "");
        }
        String nominated = model.nomination(queued.pod.key()).map(NodeInfo::name).orElse("");
        queue.await(queued, verdict.obstacles());
        failures.unschedulable(queued.pod.object(), verdict.message(), nominated, List.of());
    }

    /// Pods of lower priority that were nominated for the node must look for room again.
    private void preempt(QueuedPod queued, Verdict.Preempts verdict) {
        for (PodFootprint other : List.copyOf(verdict.node().nominated())) {
            if (other.priority() < queued.pod.priority()) {
                tracker.nominate(other, "");
                queue.get(other.key()).ifPresent(queue::retry);
            }
        }
        String node = verdict.node().name();
        tracker.nominate(queued.pod.footprint(), node);
        queued.preempting = !verdict.victims().isEmpty();
        queue.await(queued, verdict.obstacles());
        failures.unschedulable(queued.pod.object(), verdict.message(), node, verdict.victims());
    }

    /// A preemptor keeps its nomination. Otherwise new pods would take the room of the victims that
    /// are gone, and be preempted in each attempt.
    private void fail(QueuedPod queued, String message) {
        String nominated =
                queued.preempting
                        ? model.nomination(queued.pod.key()).map(NodeInfo::name).orElse("")
                        : "";
        queue.endPreempting(queued);
        queue.backOff(queued, context.unscaledMonotonic());
        if (nominated.isEmpty()) {
            tracker.forget(queued.pod);
        }
        failures.error(queued.pod.object(), message, nominated);
    }
}
