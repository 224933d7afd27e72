package io.leme.controllers.scheduler;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.StatusEdits;
import io.leme.controllers.scheduler.VictimSet.Victim;
import io.leme.controllers.scheduler.filter.FilterChain;
import io.leme.controllers.scheduler.filter.NodeRejection;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.ClusterModel;
import io.leme.controllers.scheduler.model.Counts;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.model.PodFootprint;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.view.PreemptionPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the node on which the removal of pods of lower priority makes room for a pod with the
/// least harm.
///
/// Threads: the scheduling loop.
final class Preemption {
    static final String REASON = "PreemptionByScheduler";

    private static final String PREFIX = "preemption: ";
    private static final String NEVER = PREFIX + "not eligible due to preemptionPolicy=Never.";
    private static final String NOT_HELPFUL = "Preemption is not helpful for scheduling";
    private static final NodeRejection NO_VICTIMS =
            NodeRejection.unresolvable(
                    Obstacle.NODE, "No preemption victims found for incoming pod");

    /// The search ends when it has candidates on a tenth of the nodes and at least this many,
    /// provided that one of them violates no disruption budget.
    private static final int MIN_CANDIDATES = 100;

    private final ClusterModel model;
    private final Informer pods;
    private final Informer budgets;
    private final RandomGenerator random;

    sealed interface Plan {}

    record Possible(NodeInfo node, List<KubeObject> victims) implements Plan {}

    /// @param obstacles those that would remain without the pods of lower priority
    record Impossible(String why, Set<Obstacle> obstacles, boolean keepsNomination)
            implements Plan {}

    Preemption(ControllerContext context, ClusterModel model) {
        this.model = model;
        this.pods = context.informer(ApiKind.POD);
        this.budgets = context.informer(ApiKind.DISRUPTION_BUDGET);
        this.random = context.random();
    }

    /// The text for a pod that was rejected before any node was checked.
    static String notHelpful(int nodeCount) {
        return PREFIX + Diagnosis.message(nodeCount, nodeCount + " " + NOT_HELPFUL);
    }

    /// @param nodes those on which preemption may help
    Plan plan(PendingPod pod, FilterChain filters, List<NodeInfo> nodes) {
        if (PreemptionPolicy.NEVER.is(pod.object().spec().path("preemptionPolicy"))) {
            return new Impossible(NEVER, Set.of(), true);
        }
        if (model.nomination(pod.key())
                .filter(nodes::contains)
                .filter(node -> hasLeavingVictim(node, pod))
                .isPresent()) {
            return new Impossible(
                    PREFIX + "not eligible due to a terminating pod on the nominated node.",
                    Set.of(),
                    true);
        }
        var diagnosis = new Diagnosis(model.nodes().size());
        diagnosis.add(NOT_HELPFUL, model.nodes().size() - nodes.size());
        return candidates(pod, filters, nodes, diagnosis).stream()
                .min(VictimSet.LEAST_HARM)
                .<Plan>map(best -> new Possible(best.node(), best.objects()))
                .orElseGet(() ->
                        new Impossible(PREFIX + diagnosis.message(), diagnosis.obstacles(), false));
    }

    private List<VictimSet> candidates(
            PendingPod pod, FilterChain filters, List<NodeInfo> nodes, Diagnosis diagnosis) {
        int enough = Math.max(MIN_CANDIDATES, nodes.size() / 10);
        int start = firstIndex(pod, nodes);
        var selection = new VictimSelection(filters, pods, budgets);
        List<VictimSet> found = new ArrayList<>();
        boolean budgetsCanBeKept = false;
        for (int i = 0; i < nodes.size() && !(budgetsCanBeKept && found.size() >= enough); i++) {
            NodeInfo node = nodes.get((start + i) % nodes.size());
            NodeRejection rejection =
                    node.hasPodBelow(pod.priority())
                            ? selection.checkWithoutLowerPods(node)
                            : NO_VICTIMS;
            if (rejection != null) {
                diagnosis.add(node, rejection);
                continue;
            }
            VictimSet victims = selection.fewestOn(node);
            // Filters read informers, so the node may have begun to fit since it was rejected.
            if (!victims.victims().isEmpty()) {
                found.add(victims);
                budgetsCanBeKept |= victims.budgetViolations() == 0;
            }
        }
        return found;
    }

    /// Starts at the nominated node, because the first of equal candidates wins. Otherwise pods
    /// that wait for terminating pods would move between nodes, and wake each other with every
    /// move.
    private int firstIndex(PendingPod pod, List<NodeInfo> nodes) {
        int nominated = model.nomination(pod.key()).map(nodes::indexOf).orElse(-1);
        return nominated >= 0 ? nominated : random.nextInt(Math.max(1, nodes.size()));
    }

    private boolean hasLeavingVictim(NodeInfo node, PendingPod pod) {
        return node.pods().stream()
                .filter(other -> other.terminating() && other.priority() < pod.priority())
                .flatMap(other -> pods.get(other.key()).stream())
                .map(other -> other.condition(StatusEdits.DISRUPTION_TARGET))
                .anyMatch(condition -> condition.isTrue() && condition.reason().equals(REASON));
    }

    /// Finds out which pods must leave a node so that a pod passes its filters. Each method undoes
    /// its changes to the node.
    private record VictimSelection(FilterChain filters, Informer pods, Informer budgets) {
        /// @return null if the pod would fit once all pods of lower priority are gone
        @Nullable NodeRejection checkWithoutLowerPods(NodeInfo node) {
            List<PodFootprint> lower = lowerPods(node);
            lower.forEach(pod -> filters.supposeRemoved(pod, node));
            try {
                return filters.check(node);
            } finally {
                lower.forEach(pod -> filters.supposeAdded(pod, node));
            }
        }

        /// Removes all pods of lower priority, and puts back each that still leaves room: first
        /// those that a budget protects, and the more important before the others.
        ///
        /// @param node has passed [#checkWithoutLowerPods]
        VictimSet fewestOn(NodeInfo node) {
            List<Victim> lower =
                    lowerPods(node).stream()
                            .map(pod -> Victim.of(pod, pods))
                            .sorted(Victim.IMPORTANCE)
                            .collect(Collectors.toCollection(ArrayList::new));
            Set<NamespacedName> guarded = guardedByBudgets(lower);
            lower.sort(Comparator.comparing(victim -> !guarded.contains(victim.pod().key())));
            SequencedMap<NamespacedName, Victim> removed = new LinkedHashMap<>();
            try {
                for (Victim victim : lower) {
                    filters.supposeRemoved(victim.pod(), node);
                    removed.put(victim.pod().key(), victim);
                }
                for (Victim victim : lower) {
                    filters.supposeAdded(victim.pod(), node);
                    removed.remove(victim.pod().key());
                    if (filters.check(node) != null) {
                        filters.supposeRemoved(victim.pod(), node);
                        removed.put(victim.pod().key(), victim);
                    }
                }
                guarded.retainAll(removed.keySet());
                return new VictimSet(node, List.copyOf(removed.values()), guarded.size());
            } finally {
                removed.values().forEach(victim -> filters.supposeAdded(victim.pod(), node));
            }
        }

        private List<PodFootprint> lowerPods(NodeInfo node) {
            return node.pods().stream()
                    .filter(pod -> pod.priority() < filters.pod().priority())
                    .toList();
        }

        /// The pods that would exceed a budget if all were removed in this order.
        private Set<NamespacedName> guardedByBudgets(List<Victim> victims) {
            var disruptions = new Counts<NamespacedName>();
            Set<NamespacedName> guarded = new HashSet<>();
            for (Victim victim : victims) {
                for (KubeObject budget : budgets.in(victim.pod().key().namespace())) {
                    if (chargesFor(budget, victim.pod())) {
                        disruptions.add(budget.key(), 1);
                        if (disruptions.get(budget.key())
                                > budget.status().path("disruptionsAllowed").asInt()) {
                            guarded.add(victim.pod().key());
                        }
                    }
                }
            }
            return guarded;
        }

        /// As in kube-scheduler, a budget with an empty selector protects no pod from preemption,
        /// and no budget protects a pod without labels.
        private static boolean chargesFor(KubeObject budget, PodFootprint pod) {
            LabelSelector selector = budget.podSelector();
            return !selector.isEverything()
                    && !pod.labels().isEmpty()
                    && pod.matches(selector)
                    && !budget.status().path("disruptedPods").has(pod.key().name());
        }
    }
}
