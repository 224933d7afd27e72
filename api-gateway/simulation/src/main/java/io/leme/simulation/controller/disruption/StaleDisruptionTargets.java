package io.leme.simulation.controller.disruption;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.Condition;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;
import java.time.Duration;
import java.time.Instant;

/// Resets the condition DisruptionTarget of a pod whose announced deletion has not followed, as
/// when the component that set it has crashed.
final class StaleDisruptionTargets {
    private static final String CONDITION = "DisruptionTarget";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ControllerContext context;
    private final ApiClient client;
    private final Informer pods;
    private final Controller controller;
    private final DeletionGrace grace;

    private StaleDisruptionTargets(ControllerContext context, ApiClient client) {
        this.context = context;
        this.client = client;
        this.pods = context.informer(ApiKind.POD);
        this.controller = context.controller("stale-disruption-targets", 1, this::sync);
        this.grace = new DeletionGrace(context, controller);
    }

    static void register(ControllerContext context, ApiClient client) {
        var targets = new StaleDisruptionTargets(context, client);
        // Also syncs a pod that has just stopped waiting for its deletion, which cancels its timer.
        targets.controller.watch(
                targets.pods, change -> change.anyState(StaleDisruptionTargets::awaitsDeletion));
    }

    /// Whether the condition announces a deletion that has not begun. The reason
    /// `TerminationByKubelet` announces none, because a kubelet stops a pod without deleting it.
    private static boolean awaitsDeletion(KubeObject pod) {
        Condition condition = pod.condition(CONDITION);
        return condition.isTrue()
                && !condition.reason().equals("TerminationByKubelet")
                && pod.asPod().isActive();
    }

    private void sync(NamespacedName key) {
        KubeObject pod = pods.get(key).filter(StaleDisruptionTargets::awaitsDeletion).orElse(null);
        if (pod == null) {
            grace.forget(key);
            return;
        }
        if (grace.lasts(key, pod.condition(CONDITION).json())) {
            return;
        }
        Instant now = context.now();
        Instant staleAt = pod.condition(CONDITION).since().orElse(Instant.EPOCH).plus(TIMEOUT);
        if (staleAt.isAfter(now)) {
            controller.enqueueAt(pod.key(), staleAt);
            return;
        }
        ObjectNode status = pod.status().deepCopy();
        Condition.set(
                status,
                Condition.of(CONDITION, false, "", "").put("observedGeneration", pod.generation()),
                now);
        client.updateStatus(pod, status);
    }
}
