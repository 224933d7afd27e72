package io.leme.controllers.daemonset;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.owner.Deadlines;
import io.leme.controllers.owner.Ownership;
import io.leme.controllers.owner.PodControl;
import io.leme.controllers.owner.RevisionHistory;
import io.leme.controllers.owner.Revisions;
import io.leme.controllers.owner.SlowStart;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.ParallelRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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

    /// The sets whose last writes of pods have failed.
    private final Set<NamespacedName> refused = ConcurrentHashMap.newKeySet();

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
        context.onReset(refused::clear);
        ownership.watch(context, controller, objects);
        history.watch(context, controller, objects);
        controller.watchRelated(nodes, change -> mayChangeFit(change) ? objects.all() : List.of());
    }

    private static boolean mayChangeFit(InformerEvent change) {
        return change.affects(KubeObject::labels) || change.affects(node -> node.asNode().taints());
    }

    @Override
    protected void forget(NamespacedName key) {
        backoffs.remove(key);
        refused.remove(key);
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
        var state =
                DaemonSetState.of(
                        set,
                        template,
                        nodesInOrder(set),
                        pods,
                        new Deadlines(controller, set.key()));
        try {
            refused.add(set.key());
            carryOut(nextSteps(state), state);
            refused.remove(set.key());
        } finally {
            client.updateStatus(set, state.status(revisions.collisionCount()));
        }
        trimHistory(set, revisions, pods);
    }

    /// By name; after a failure in random order, so that a rollout gets past a refused pod. A node
    /// that can't be read counts with its last state.
    private List<KubeObject> nodesInOrder(KubeObject set) {
        List<KubeObject> all = Informer.ignoringUnreadable(nodes::all);
        all.sort(Comparator.comparing(KubeObject::name));
        if (refused.contains(set.key())) {
            Collections.shuffle(all, context.random());
        }
        return all;
    }

    private DaemonSteps nextSteps(DaemonSetState state) {
        FailedPodBackoff backoff =
                backoffs.computeIfAbsent(state.set().key(), _ -> new FailedPodBackoff());
        backoff.expire(state.set(), context.monotonic());
        DaemonSteps steps =
                DaemonSteps.placement(state, (node, pod) -> mayDelete(state, backoff, node, pod));
        steps.delete()
                .addAll(state.stranded(node -> !nodes.isUnreadable(new NamespacedName("", node))));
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
        if (backoff.isLast(node.name(), pod)) {
            // Its deletion was refused, which is no further failure of the daemon.
            return true;
        }
        if (!controller.dueOrRequeue(state.set().key(), backoff.notBefore(node.name()))) {
            return false;
        }
        backoff.recordDeletion(node.name(), pod, context.monotonic());
        String message = "Found failed" + found + ", will try to kill it";
        events.warning(state.set(), "FailedDaemonPod", message);
        return true;
    }

    /// Deletes first, because that may free the quota for which a creation is refused.
    private void carryOut(DaemonSteps steps, DaemonSetState state) {
        try {
            ParallelRequests.send(
                    steps.delete().stream().limit(MAX_WRITES).toList(),
                    pod -> podControl.delete(state.set(), pod));
        } finally {
            SlowStart.forEachDistinct(
                    steps.create().stream().limit(MAX_WRITES).toList(),
                    context.random(),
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
        private static final ExponentialBackoff PAUSES =
                new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofMinutes(15));

        private final Map<String, Deletion> lastByNode = new HashMap<>();
        private String generation = "";

        private record Deletion(String podUid, MonotonicTime time, int number) {}

        /// Forgets the failures of other generations, and those that are long past.
        void expire(KubeObject set, MonotonicTime now) {
            String present = set.uid() + "/" + set.generation();
            if (!present.equals(generation)) {
                generation = present;
                lastByNode.clear();
            }
            MonotonicTime oldest = now.minus(PAUSES.longest().multipliedBy(2));
            lastByNode.values().removeIf(deletion -> deletion.time().isBefore(oldest));
        }

        /// When the next failed pod on a node may be deleted.
        MonotonicTime notBefore(String node) {
            Deletion last = lastByNode.get(node);
            return last == null
                    ? MonotonicTime.LONG_AGO
                    : last.time().plus(PAUSES.after(last.number()));
        }

        boolean isLast(String node, KubeObject pod) {
            Deletion last = lastByNode.get(node);
            return last != null && last.podUid().equals(pod.uid());
        }

        void recordDeletion(String node, KubeObject pod, MonotonicTime now) {
            Deletion last = lastByNode.get(node);
            lastByNode.put(
                    node, new Deletion(pod.uid(), now, last == null ? 1 : last.number() + 1));
        }
    }
}
