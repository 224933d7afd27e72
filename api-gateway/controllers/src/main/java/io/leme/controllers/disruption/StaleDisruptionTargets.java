package io.leme.controllers.disruption;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.Condition;
import java.time.Duration;
import java.util.List;

/// Resets the condition DisruptionTarget of a pod whose announced deletion has not followed, as
/// when the component that set it has crashed.
final class StaleDisruptionTargets extends ObjectController {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int WORKERS = 2;

    private final DeletionGrace grace;

    private StaleDisruptionTargets(ControllerContext context) {
        super(context, ApiKind.POD, WORKERS, DisruptionController.NAME);
        this.grace = new DeletionGrace(context, controller);
    }

    static void register(ControllerContext context) {
        var targets = new StaleDisruptionTargets(context);
        // Also syncs a pod that has just stopped waiting for its deletion, which cancels its timer.
        targets.controller.watch(
                targets.objects, change -> change.anyState(StaleDisruptionTargets::awaitsDeletion));
    }

    /// Whether the condition announces a deletion that has not begun. The reason
    /// `TerminationByKubelet` announces none, because a kubelet stops a pod without deleting it.
    private static boolean awaitsDeletion(KubeObject pod) {
        Condition condition = pod.condition(StatusEdits.DISRUPTION_TARGET);
        return condition.isTrue()
                && !condition.reason().equals("TerminationByKubelet")
                && pod.asPod().isActive();
    }

    @Override
    protected void forget(NamespacedName key) {
        grace.forget(key);
    }

    @Override
    protected void sync(KubeObject pod) {
        Condition announced = pod.condition(StatusEdits.DISRUPTION_TARGET);

        if (!awaitsDeletion(pod)) {
            forget(pod.key());
            return;
        }
        MonotonicTime staleAt =
                controller.since(pod.key(), List.of(pod.uid(), announced.json())).plus(TIMEOUT);
        if (!grace.lasts(pod.key(), announced.json())
                && controller.dueOrRequeue(pod.key(), staleAt)) {
            ObjectNode reset =
                    StatusEdits.putObservedGeneration(
                            pod, Condition.of(StatusEdits.DISRUPTION_TARGET, false, "", ""));
            client.updateStatus(pod, StatusEdits.withCondition(pod, reset, context.now()));
        }
    }
}
