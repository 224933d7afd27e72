package io.leme.simulation.controller.replicaset;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.simulation.controller.owner.SyncPacing;
import io.leme.simulation.informer.Change;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;
import java.util.Optional;

/// Decides which changes cause the sync of a set, and when.
final class ReplicaTriggers {
    private final SyncPacing pacing;
    private final Controller controller;
    private final Informer sets;

    ReplicaTriggers(ControllerContext context, Controller controller, Informer sets) {
        this.pacing = new SyncPacing(context, controller);
        this.controller = controller;
        this.sets = sets;
    }

    void setChanged(Change change) {
        if (change instanceof Change.Updated(KubeObject before, KubeObject after)
                && before.generation() == after.generation()) {
            schedule(after);
        } else {
            controller.enqueue(change.object().key());
        }
    }

    void podChanged(Change change) {
        KubeObject pod = change.object();
        boolean claimMayChange = true;
        if (change instanceof Change.Updated(KubeObject before, _)) {
            claimMayChange =
                    !before.controller().equals(pod.controller())
                            || !before.labels().equals(pod.labels());
            if (!claimMayChange && countsAlike(before, pod)) {
                return;
            }
        }
        for (KubeObject state : change.states()) {
            state.controller()
                    .filter(owner -> owner.is(sets.kind()))
                    .flatMap(owner -> sets.get(state.namespace(), owner.name()))
                    .ifPresent(this::schedule);
        }
        if (claimMayChange && pod.controller().isEmpty() && !(change instanceof Change.Deleted)) {
            sets.in(pod.namespace()).stream()
                    .filter(set -> pod.matches(set.podSelector()))
                    .forEach(this::schedule);
        }
    }

    private static boolean countsAlike(KubeObject before, KubeObject after) {
        return before.isTerminating() == after.isTerminating()
                && before.asPod().isTerminal() == after.asPod().isTerminal()
                && readyTime(before).equals(readyTime(after));
    }

    private static Optional<JsonNode> readyTime(KubeObject pod) {
        return pod.asPod().isReady()
                ? Optional.of(pod.asPod().ready().json().path("lastTransitionTime"))
                : Optional.empty();
    }

    private void schedule(KubeObject set) {
        pacing.enqueue(set.key(), set.status().path("replicas").asInt());
    }
}
