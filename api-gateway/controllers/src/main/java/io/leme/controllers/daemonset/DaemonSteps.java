package io.leme.controllers.daemonset;

import io.leme.machinery.apiclient.KubeObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// The pods that a sync creates and deletes.
///
/// @param create the names of the nodes
record DaemonSteps(List<String> create, List<KubeObject> delete) {
    private static DaemonSteps none() {
        return new DaemonSteps(new ArrayList<>(), new ArrayList<>());
    }

    boolean isEmpty() {
        return create.isEmpty() && delete.isEmpty();
    }

    /// Gives each wanted node one pod and each excluded node none. During an update with surge a
    /// node may have two: an outdated and an updated one.
    ///
    /// @param mayDelete asked once for each pod that has failed or succeeded
    static DaemonSteps placement(
            DaemonSetState state, BiPredicate<DaemonNode, KubeObject> mayDelete) {
        DaemonSteps steps = none();
        boolean surges = state.surges();
        for (DaemonNode node : state.nodes()) {
            List<KubeObject> remaining = node.remaining();
            if (node.fit() == DaemonTemplate.Fit.EXCLUDED) {
                steps.delete().addAll(remaining);
                continue;
            }
            // Without surge, a pod must be gone before its successor starts.
            if (node.isWanted() && (surges ? remaining : node.pods()).isEmpty()) {
                steps.create().add(node.name());
            }
            List<KubeObject> running = new ArrayList<>();
            for (KubeObject pod : remaining) {
                if (!pod.asPod().isTerminal()) {
                    running.add(pod);
                } else if (mayDelete.test(node, pod)) {
                    steps.delete().add(pod);
                }
            }
            if (running.size() > 1) {
                running.removeAll(
                        surges ? keptInSurge(state, running) : List.of(running.getFirst()));
                steps.delete().addAll(running);
            }
        }
        return steps;
    }

    /// Keeps the first updated pod. The first outdated one is kept too while it is ready and the
    /// updated one is not available.
    private static List<KubeObject> keptInSurge(DaemonSetState state, List<KubeObject> running) {
        Predicate<KubeObject> isUpdated = state.template()::isUpdated;
        Optional<KubeObject> updated = running.stream().filter(isUpdated).findFirst();
        Optional<KubeObject> outdated = running.stream().filter(isUpdated.negate()).findFirst();
        if (updated.isEmpty() || outdated.isEmpty()) {
            return List.of(running.getFirst());
        }
        return outdated.get().asPod().isReady() && !state.isAvailable(updated.get())
                ? List.of(updated.get(), outdated.get())
                : List.of(updated.get());
    }

    /// The next step of a rolling update, once [#placement] has nothing to do. Outdated pods that
    /// are not available are replaced at once, and others as far as the limit allows.
    static DaemonSteps rollout(DaemonSetState state) {
        DaemonSteps steps = none();
        if (state.surges()) {
            steps.createFirst(state, state.wantedNodes().size());
        } else if (state.isRolling()) {
            steps.deleteFirst(state, state.wantedNodes().size());
        }
        return steps;
    }

    /// Without surge: deletes outdated pods. [#placement] creates their successors in a later sync.
    private void deleteFirst(DaemonSetState state, int desired) {
        long allowed = Math.max(1, state.limit("maxUnavailable", desired));
        allowed -=
                state.elsewhere().stream()
                        .filter(node -> node.remaining().stream().noneMatch(state::isAvailable))
                        .count();
        List<KubeObject> candidates = new ArrayList<>();
        for (DaemonNode node : state.nodes()) {
            List<KubeObject> pods = node.remaining();
            boolean available = pods.size() == 1 && state.isAvailable(pods.getFirst());
            if (!available && (node.isWanted() || !node.pods().isEmpty())) {
                allowed--;
            }
            if (isOneOutdated(state, pods)) {
                (available ? candidates : delete).add(pods.getFirst());
            }
        }
        candidates.stream().limit(Math.max(0, allowed)).forEach(delete::add);
    }

    /// With surge: creates updated pods, whose predecessors [#placement] deletes in a later sync.
    /// An outdated pod on a node that gets no new pod is deleted here, as long as the desired
    /// number of pods stays available.
    private void createFirst(DaemonSetState state, int desired) {
        long allowed = state.limit("maxSurge", desired);
        allowed -= state.elsewhere().stream().filter(node -> node.remaining().size() > 1).count();
        long spare = -desired;
        List<String> candidates = new ArrayList<>();
        List<KubeObject> withoutSuccessor = new ArrayList<>();
        for (DaemonNode node : state.nodes()) {
            List<KubeObject> pods = node.remaining();
            boolean available = pods.stream().anyMatch(state::isAvailable);
            spare += available ? 1 : 0;
            if (pods.size() > 1) {
                allowed--;
            } else if (isOneOutdated(state, pods) && node.isWanted()) {
                (available ? candidates : create).add(node.name());
            } else if (isOneOutdated(state, pods)) {
                (available ? withoutSuccessor : delete).add(pods.getFirst());
            }
        }
        candidates.stream().limit(Math.max(0, allowed)).forEach(create::add);
        withoutSuccessor.stream().limit(Math.max(0, spare)).forEach(delete::add);
    }

    private static boolean isOneOutdated(DaemonSetState state, List<KubeObject> pods) {
        return pods.size() == 1 && !state.template().isUpdated(pods.getFirst());
    }
}
