package io.leme.controllers.scheduler;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.scheduler.volume.StorageObjects;
import io.leme.controllers.scheduler.volume.VolumePlan;
import io.leme.controllers.scheduler.volume.VolumePreBinder;
import io.leme.controllers.scheduler.volume.VolumePreBinder.PlanFailedException;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Binds assumed pods to their nodes, after their delayed claims are bound. A failure is reported
/// to the scheduling loop, which then chooses a node anew.
///
/// Threads: any.
final class PodBinder {
    private static final Logger LOG = LoggerFactory.getLogger(PodBinder.class);
    private static final ApiKind BINDING = ApiKind.v1("", "Binding", "bindings");
    private static final int WORKERS = 32;

    /// In unscaled time, because a provisioner outside this process may be at work.
    private static final Duration VOLUME_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration INFORMER_TIMEOUT = Duration.ofSeconds(30);
    private static final String VOLUME_FAILURE =
            "running PreBind plugin \"VolumeBinding\": binding volumes: ";

    private final ControllerContext context;
    private final ApiClient client;
    private final SchedulerInbox inbox;
    private final VolumePreBinder volumes;
    private final Informer pods;
    private final Informer nodes;
    private final EventRecorder events;
    private final Controller controller;
    private final Map<NamespacedName, Assignment> assignments = new ConcurrentHashMap<>();

    /// Those of the assignments that have delayed claims.
    private final Set<Assignment> withClaims = ConcurrentHashMap.newKeySet();

    private static final class Assignment {
        final KubeObject pod;
        final VolumePlan plan;
        final MonotonicTime deadline;

        /// Opens when the informer shows the pod bound, being deleted or gone.
        final CountDownLatch decided = new CountDownLatch(1);

        volatile boolean volumesRequested;

        Assignment(KubeObject pod, VolumePlan plan, MonotonicTime deadline) {
            this.pod = pod;
            this.plan = plan;
            this.deadline = deadline;
        }
    }

    PodBinder(
            ControllerContext context,
            ApiClient client,
            StorageObjects storage,
            SchedulerInbox inbox) {
        this.context = context;
        this.client = client;
        this.inbox = inbox;
        this.volumes = new VolumePreBinder(client, storage);
        this.pods = context.informer(ApiKind.POD);
        this.nodes = context.informer(ApiKind.NODE);
        this.events = context.events(client, Scheduler.NAME);
        this.controller = context.controller("scheduler-binding", WORKERS, this::sync);
        context.listen(pods, this::podChanged);
        context.listen(
                storage.claims(), change -> recheck(plan -> plan.hasClaim(change.object().key())));
        context.listen(
                storage.volumes(), change -> recheck(plan -> plan.concerns(change.object())));
        context.listen(
                nodes, change -> recheck(plan -> plan.node().equals(change.object().name())));
        context.onReset(assignments::clear);
        context.onReset(withClaims::clear);
        context.onStop(() -> assignments.values().forEach(each -> each.decided.countDown()));
    }

    void bind(KubeObject pod, VolumePlan plan) {
        var assignment =
                new Assignment(pod, plan, context.unscaledMonotonic().plus(VOLUME_TIMEOUT));
        if (!plan.isEmpty()) {
            withClaims.add(assignment);
        }
        Assignment replaced = assignments.put(pod.key(), assignment);
        if (replaced != null) {
            withClaims.remove(replaced);
        }
        controller.enqueue(pod.key());
    }

    private void podChanged(InformerEvent change) {
        KubeObject pod = change.object();
        Assignment assignment = assignments.get(pod.key());
        if (assignment != null
                && assignment.pod.uid().equals(pod.uid())
                && (change instanceof InformerEvent.Deleted || !isUnbound(pod))) {
            assignment.decided.countDown();
            if (!assignment.plan.isEmpty()) {
                controller.enqueue(pod.key());
            }
        }
    }

    private void recheck(Predicate<VolumePlan> affected) {
        for (Assignment assignment : withClaims) {
            if (affected.test(assignment.plan)) {
                controller.enqueue(assignment.pod.key());
            }
        }
    }

    private void sync(NamespacedName key) {
        Assignment assignment = assignments.get(key);
        if (assignment == null) {
            return;
        }
        try {
            if (isStillWanted(assignment)) {
                if (!areVolumesReady(assignment)) {
                    controller.enqueueAfterWallTime(
                            key, context.unscaledMonotonic().until(assignment.deadline));
                    return;
                }
                send(assignment);
            }
            finish(assignment);
        } catch (PlanFailedException failure) {
            fail(assignment, VOLUME_FAILURE + failure.getMessage());
        } catch (ApiException refused) {
            fail(assignment, "running Bind plugin \"DefaultBinder\": " + refused.getMessage());
        }
    }

    private boolean isStillWanted(Assignment assignment) {
        return pods.get(assignment.pod.key())
                .filter(pod -> pod.uid().equals(assignment.pod.uid()) && isUnbound(pod))
                .isPresent();
    }

    private static boolean isUnbound(KubeObject pod) {
        return !pod.asPod().isScheduled() && pod.asPod().isActive();
    }

    private boolean areVolumesReady(Assignment assignment) throws PlanFailedException {
        VolumePlan plan = assignment.plan;
        if (plan.isEmpty()) {
            return true;
        }
        if (!context.unscaledMonotonic().isBefore(assignment.deadline)) {
            throw new PlanFailedException("context deadline exceeded");
        }
        if (!assignment.volumesRequested) {
            assignment.volumesRequested = volumes.request(plan);
            // The next sync sees these writes. After a conflict, the informer's event for the newer
            // object enqueues the pod.
            if (assignment.volumesRequested) {
                controller.enqueue(assignment.pod.key());
            }
            return false;
        }
        KubeObject node =
                nodes.get("", plan.node())
                        .orElseThrow(() ->
                                new PlanFailedException(
                                        "node \"%s\" not found".formatted(plan.node())));
        return volumes.isDone(plan, node);
    }

    /// Writes the binding, and waits until the informer shows it. `awaitWrites` can't do that,
    /// because the response has no resource version. Without the wait, the cluster would count as
    /// idle, and its time could run ahead, before the node has seen the pod.
    private void send(Assignment assignment) {
        KubeObject pod = assignment.pod;
        String node = assignment.plan.node();
        ObjectNode binding = BINDING.newObject(pod.namespace(), pod.name());
        ObjectMeta.of(binding).set("uid", pod.uid());
        binding.putObject("target").put("kind", "Node").put("name", node);
        client.send(new ApiRequest.Post(ApiKind.POD, pod.key(), "binding", binding));
        events.normal(pod, "Scheduled", "Successfully assigned " + pod.key() + " to " + node);
        try {
            if (!assignment.decided.await(INFORMER_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                LOG.debug("The informer does not show the binding of {} yet.", pod);
            }
            pods.awaitListeners();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Reports a failure after the informers have caught up. A request that timed out may have
    /// bound the pod, and the loop must not give its room to another pod then.
    private void fail(Assignment assignment, String message) {
        finish(assignment);
        context.tryAwaitWrites();
        inbox.add(
                new SchedulerInbox.WriteFailed(
                        assignment.pod.key(), assignment.pod.uid(), message));
    }

    private void finish(Assignment assignment) {
        assignments.remove(assignment.pod.key(), assignment);
        withClaims.remove(assignment);
    }
}
