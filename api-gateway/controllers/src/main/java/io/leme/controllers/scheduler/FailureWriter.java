package io.leme.controllers.scheduler;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.Condition;
import io.leme.machinery.workqueue.ParallelRequests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Writes why a pod was not scheduled into its status and an event, and deletes the victims of its
/// preemption. Of several failures of a pod that wait to be written, only the last is.
///
/// Threads: any.
final class FailureWriter {
    private static final int WORKERS = 4;
    private static final int MAX_EVENT_CHARS = 1024;

    private final ControllerContext context;
    private final ApiClient client;
    private final SchedulerInbox inbox;
    private final Informer pods;
    private final EventRecorder events;
    private final Controller controller;
    private final Map<NamespacedName, Failure> unwritten = new ConcurrentHashMap<>();

    private record Failure(
            String uid,
            String reason,
            String message,
            String nominatedNode,
            List<KubeObject> victims) {}

    FailureWriter(ControllerContext context, ApiClient client, SchedulerInbox inbox) {
        this.context = context;
        this.client = client;
        this.inbox = inbox;
        this.pods = context.informer(ApiKind.POD);
        this.events = context.events(client, Scheduler.NAME);
        this.controller = context.controller("scheduler-failures", WORKERS, this::sync);
        context.onReset(unwritten::clear);
    }

    /// @param nominatedNode empty if there is none
    /// @param victims if there are any, the inbox is told how their deletion has ended
    void unschedulable(
            KubeObject pod, String message, String nominatedNode, List<KubeObject> victims) {
        unwritten.put(
                pod.key(),
                new Failure(pod.uid(), "Unschedulable", message, nominatedNode, victims));
        controller.enqueue(pod.key());
    }

    void error(KubeObject pod, String message, String nominatedNode) {
        unwritten.put(
                pod.key(),
                new Failure(pod.uid(), "SchedulerError", message, nominatedNode, List.of()));
        controller.enqueue(pod.key());
    }

    /// Drops a failure that is not written yet, because the pod has found a node.
    void cancel(NamespacedName pod) {
        unwritten.remove(pod);
    }

    private void sync(NamespacedName key) {
        Failure failure = unwritten.get(key);
        if (failure == null) {
            return;
        }
        Optional<KubeObject> pod =
                active(key, failure.uid()).filter(found -> !found.asPod().isScheduled());
        if (pod.isPresent() && !failure.victims().isEmpty()) {
            SchedulerInbox.Notice outcome = preempt(pod.get(), failure);
            unwritten.remove(key, failure);
            inbox.add(outcome);
        } else {
            pod.ifPresent(found -> writeStatus(found, failure));
            unwritten.remove(key, failure);
        }
    }

    /// The present state of a pod, unless it has ended, is being deleted or was replaced.
    private Optional<KubeObject> active(NamespacedName key, String uid) {
        return pods.get(key).filter(pod -> pod.uid().equals(uid) && pod.asPod().isActive());
    }

    /// The update has the pod's resource version as a precondition, so it can't hit a bound pod.
    private void writeStatus(KubeObject pod, Failure failure) {
        ObjectNode condition =
                Condition.of("PodScheduled", false, failure.reason(), failure.message());
        ObjectNode status = StatusEdits.withCondition(pod, observed(pod, condition), context.now());
        if (failure.nominatedNode().isEmpty()) {
            status.remove("nominatedNodeName");
        } else {
            status.put("nominatedNodeName", failure.nominatedNode());
        }
        if (client.updateStatus(pod, status).resourceVersion() != pod.resourceVersion()) {
            String message = failure.message();
            events.warning(
                    pod,
                    "FailedScheduling",
                    message.length() <= MAX_EVENT_CHARS
                            ? message
                            : message.substring(0, MAX_EVENT_CHARS - " ...".length()) + " ...");
        }
    }

    private static ObjectNode observed(KubeObject pod, ObjectNode condition) {
        return StatusEdits.putObservedGeneration(pod, condition.putNull("lastProbeTime"));
    }

    /// Writes the nomination first, so that the room stays reserved after a restart.
    private SchedulerInbox.Notice preempt(KubeObject pod, Failure failure) {
        try {
            writeStatus(pod, failure);
            String message =
                    "Preempted by pod " + pod.uid() + " on node " + failure.nominatedNode();
            ParallelRequests.send(
                    failure.victims().stream()
                            .filter(victim -> active(victim.key(), victim.uid()).isPresent())
                            .toList(),
                    victim -> {
                        if (delete(victim)) {
                            events.normal(victim, "Preempted", message);
                        }
                    });
            context.tryAwaitWrites();
        } catch (ApiException refused) {
            if (refused.is(StatusReason.CONFLICT)) {
                throw refused;
            }
            return new SchedulerInbox.WriteFailed(
                    pod.key(), pod.uid(), "preemption: " + refused.getMessage());
        }
        return new SchedulerInbox.VictimsDeleted(pod.key(), pod.uid());
    }

    /// @return false if the victim was gone already
    private boolean delete(KubeObject victim) {
        ObjectNode condition =
                Condition.of(
                        StatusEdits.DISRUPTION_TARGET,
                        true,
                        Preemption.REASON,
                        Scheduler.NAME + ": preempting to accommodate a higher priority pod");
        ObjectNode patch = StatusEdits.conditionPatch(observed(victim, condition), context.now());
        return client.patchIfPresent(victim, "status", patch).isPresent() && client.delete(victim);
    }
}
