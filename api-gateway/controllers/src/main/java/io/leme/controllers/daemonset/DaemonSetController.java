package io.leme.controllers.daemonset;

import io.leme.controllers.informer.Change;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.owner.Ownership;
import io.leme.controllers.owner.PodControl;
import io.leme.controllers.owner.RevisionHistory;
import io.leme.controllers.owner.Revisions;
import io.leme.controllers.owner.SlowStart;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.workqueue.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the pods, revisions and status of each DaemonSet as its spec and the nodes require.
public final class DaemonSetController extends ObjectController {
    private static final String NAME = "daemonset-controller";
    private static final int WORKERS = 2;

    /// Of creations, and of deletions, in one sync. The next sync does the rest, so that the status
    /// is written in between.
    private static final int MAX_WRITES = 250;

    private final Informer nodes;
    private final Ownership ownership;
    private final RevisionHistory history;
    private final PodControl podControl;
    private final Map<NamespacedName, FailedPodBackoff> backoffs = new ConcurrentHashMap<>();

    private DaemonSetController(ControllerContext context) {
        super(context, ApiKind.DAEMON_SET, WORKERS, "daemon-set-controller", NAME);
        this.nodes = context.informer(ApiKind.NODE);
        this.ownership = new Ownership(client, context.informer(ApiKind.POD));
        this.history = new RevisionHistory(context, client, DaemonTemplate.HASH_LABEL);
        this.podControl = new PodControl(client, events);
    }

    public static void register(ControllerContext context) {
        new DaemonSetController(context).watch();
    }

    private void watch() {
        controller.watch(objects);
        context.onReset(backoffs::clear);
        ownership.watch(context, controller, objects);
        history.watch(context, controller, objects);
        controller.watchRelated(nodes, change -> mayChangeFit(change) ? objects.all() : List.of());
    }

    private static boolean mayChangeFit(Change change) {
        return change.affects(KubeObject::labels) || change.affects(node -> node.asNode().taints());
    }

    @Override
    protected void forget(NamespacedName key) {
        backoffs.remove(key);
    }

    @Override
    protected void sync(KubeObject set) {
        if (set.isTerminating()) {
            forget(set.key());
            return;
        }
        Revisions revisions = history.record(set);
        List<KubeObject> pods = ownership.claim(set);
        var template = new DaemonTemplate(set, revisions);
        var state = DaemonSetState.of(set, template, nodes.all(), pods, context.now());
        pods.stream()
                .flatMap(pod -> pod.asPod().availableAt(state.minReadySeconds()).stream())
                .filter(state.now()::isBefore)
                .min(Comparator.naturalOrder())
                .ifPresent(at -> controller.enqueueAt(set.key(), at));
        try {
            carryOut(nextSteps(state), state);
        } finally {
            client.updateStatus(set, state.status(revisions.collisionCount()));
        }
        trimHistory(set, revisions, pods);
    }

    private DaemonSteps nextSteps(DaemonSetState state) {
        FailedPodBackoff backoff =
                backoffs.computeIfAbsent(state.set().key(), _ -> new FailedPodBackoff());
        backoff.expire(state.set(), state.now());
        DaemonSteps steps =
                DaemonSteps.placement(state, (node, pod) -> mayDelete(state, backoff, node, pod));
        return steps.isEmpty() ? DaemonSteps.rollout(state) : steps;
    }

    /// Whether a failed or succeeded pod may be deleted now. If so, this records the event; if not,
    /// it sets a timer for the end of the backoff.
    private boolean mayDelete(
            DaemonSetState state, FailedPodBackoff backoff, DaemonNode node, KubeObject pod) {
        String found =
                " daemon pod " + pod.namespace() + "/" + pod.name() + " on node " + node.name();
        if (pod.asPod().is(PodPhase.SUCCEEDED)) {
            String message = "Found succeeded" + found + ", will try to delete it";
            events.normal(state.set(), "SucceededDaemonPod", message);
            return true;
        }
        if (state.now().isBefore(backoff.notBefore(node.name()))) {
            controller.enqueueAt(state.set().key(), backoff.notBefore(node.name()));
            return false;
        }
        backoff.recordDeletion(node.name(), state.now());
        String message = "Found failed" + found + ", will try to kill it";
        events.warning(state.set(), "FailedDaemonPod", message);
        return true;
    }

    /// Deletes first, because that may free the quota for which a creation is refused.
    private void carryOut(DaemonSteps steps, DaemonSetState state) {
        try {
            SlowStart.forEach(
                    steps.delete().stream().limit(MAX_WRITES).toList(),
                    pod -> podControl.delete(state.set(), pod));
        } finally {
            SlowStart.forEach(
                    steps.create().stream().limit(MAX_WRITES).toList(),
                    node -> podControl.create(state.set(), state.template().newPod(node)));
        }
    }

    /// Revisions that are in use stay, and count against the limit.
    private void trimHistory(KubeObject set, Revisions revisions, List<KubeObject> pods) {
        int limit = set.spec().path("revisionHistoryLimit").asInt(Integer.MAX_VALUE);
        if (revisions.older().size() <= limit) {
            return;
        }
        Set<String> used = new HashSet<>();
        pods.forEach(pod -> used.add(pod.labels().path(DaemonTemplate.HASH_LABEL).asText("")));
        List<KubeObject> unused = new ArrayList<>(revisions.older());
        unused.removeIf(revision -> used.contains(DaemonTemplate.hashOfRevision(revision)));
        history.deleteOldest(unused, limit - (revisions.older().size() - unused.size()));
    }

    /// Spaces the deletions of one set's failed pods on each node, so that a kubelet that rejects
    /// the pod does not cause a hot loop. It starts anew with each generation of the set.
    ///
    /// Threads: the one that syncs the set.
    static final class FailedPodBackoff {
        private static final Backoff PAUSES =
                new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(15));

        private final Map<String, Deletion> lastByNode = new HashMap<>();
        private String generation = "";

        private record Deletion(Instant time, int number) {}

        /// Forgets the failures of other generations, and those that are long past.
        void expire(KubeObject set, Instant now) {
            String present = set.uid() + "/" + set.generation();
            if (!present.equals(generation)) {
                generation = present;
                lastByNode.clear();
            }
            Instant oldest = now.minus(PAUSES.longest().multipliedBy(2));
            lastByNode.values().removeIf(deletion -> deletion.time().isBefore(oldest));
        }

        /// When the next failed pod on a node may be deleted.
        Instant notBefore(String node) {
            Deletion last = lastByNode.get(node);
            return last == null ? Instant.MIN : last.time().plus(PAUSES.after(last.number()));
        }

        void recordDeletion(String node, Instant now) {
            Deletion last = lastByNode.get(node);
            lastByNode.put(node, new Deletion(now, last == null ? 1 : last.number() + 1));
        }
    }
}
