package io.leme.controllers.scheduler;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.scheduler.device.DynamicResources;
import io.leme.controllers.scheduler.device.PodDevices;
import io.leme.controllers.scheduler.filter.AntiAffinityFilter;
import io.leme.controllers.scheduler.filter.FilterChain;
import io.leme.controllers.scheduler.filter.NodeFilter;
import io.leme.controllers.scheduler.filter.NodeFitFilter;
import io.leme.controllers.scheduler.filter.NodeRejection;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.filter.PodAffinityFilter;
import io.leme.controllers.scheduler.filter.SpreadFilter;
import io.leme.controllers.scheduler.filter.UnschedulableException;
import io.leme.controllers.scheduler.model.ClusterModel;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.volume.PodVolumes;
import io.leme.controllers.scheduler.volume.StorageObjects;
import io.leme.controllers.scheduler.volume.VolumeReservations;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.NodeSelector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One attempt to schedule a pod: filters the nodes, ranks those that pass, and turns to preemption
/// if none does. It leaves the model as it is.
///
/// Threads: the scheduling loop.
final class NodeSearch {
    /// As with kube-scheduler's default `percentageOfNodesToScore`, the search ends when it has
    /// found 50% of the nodes, less 1% for each 125 nodes; but at least 5%, and at least 100 nodes.
    private static final int BASE_PERCENT = 50;

    private static final int NODES_PER_PERCENT = 125;
    private static final int MIN_PERCENT = 5;
    private static final int MIN_NODES = 100;

    /// The text that kube-scheduler's plugin DynamicResources adds to the message of an
    /// unschedulable pod, also of one without resource claims.
    private static final String NO_DEALLOCATION = " no new claims to deallocate, ";

    /// The text that DynamicResources adds instead if the pod was rejected before any node was
    /// checked.
    private static final String NO_PLUGIN_STATE = " not found";

    private final ClusterModel model;
    private final StorageObjects storage;
    private final VolumeReservations reservations;
    private final DynamicResources dynamicResources;
    private final Informer namespaces;
    private final NodeRanking ranking;
    private final Preemption preemption;

    /// Each search goes on where the last has ended, so that all nodes get their turn.
    private int nextIndex;

    NodeSearch(
            ControllerContext context,
            ClusterModel model,
            StorageObjects storage,
            VolumeReservations reservations,
            DynamicResources dynamicResources) {
        this.dynamicResources = dynamicResources;
        this.model = model;
        this.storage = storage;
        this.reservations = reservations;
        this.namespaces = context.informer(ApiKind.NAMESPACE);
        this.ranking = new NodeRanking(context, model);
        this.preemption = new Preemption(context, model);
    }

    Verdict attempt(PendingPod pod) {
        int nodeCount = model.nodes().size();
        if (nodeCount == 0) {
            return new Verdict.FitsNowhere("no nodes available to schedule pods", Set.of(), false);
        }
        Set<Obstacle> obstacles = new HashSet<>();
        if (DynamicResources.concerns(pod)) {
            obstacles.add(Obstacle.DEVICE_CLASSES);
        }
        Optional<PodDevices> devices = Optional.empty();
        try {
            devices = dynamicResources.of(pod);
            if (devices.isPresent()) {
                obstacles.add(Obstacle.DEVICES);
                if (!devices.get().readClaims()) {
                    return new Verdict.AwaitsClaim();
                }
            }
            return search(pod, devices, obstacles);
        } catch (UnschedulableException everywhere) {
            String message = Diagnosis.message(nodeCount, String.valueOf(everywhere.getMessage()));
            obstacles.add(everywhere.obstacle());
            String after =
                    devices.isPresent() && everywhere.obstacle() == Obstacle.DEVICE_CLASSES
                            ? dynamicResources.afterRejection(devices.get())
                                    + Preemption.notHelpful(nodeCount)
                            : NO_PLUGIN_STATE;
            return new Verdict.FitsNowhere(message + after, obstacles, false);
        }
    }

    /// @param obstacles those that count whatever the nodes say; it gets the others
    private Verdict search(PendingPod pod, Optional<PodDevices> devices, Set<Obstacle> obstacles)
            throws UnschedulableException {
        var diagnosis = new Diagnosis(model.nodes().size());
        List<NodeInfo> candidates = candidates(pod, diagnosis);
        PodVolumes volumes = PodVolumes.of(pod, storage, reservations, model.census());
        FilterChain filters = filters(pod, volumes, devices);
        List<NodeInfo> feasible =
                model.nomination(pod.key())
                        .filter(node -> node.exists() && filters.check(node) == null)
                        .map(List::of)
                        .orElseGet(() -> feasible(candidates, filters, diagnosis));
        if (!feasible.isEmpty()) {
            NodeInfo best = Informer.ignoringUnreadable(() -> ranking.best(pod, feasible, devices));
            return new Verdict.Fits(volumes.plan(best), devices.flatMap(each -> each.plan(best)));
        }
        obstacles.addAll(diagnosis.obstacles());
        String deallocation = devices.map(dynamicResources::afterRejection).orElse(NO_DEALLOCATION);
        return switch (preemption.plan(pod, filters, diagnosis.resolvable())) {
            case Preemption.Possible(NodeInfo node, List<KubeObject> victims) ->
                    new Verdict.Preempts(diagnosis.message(), obstacles, node, victims);
            case Preemption.Impossible impossible -> {
                obstacles.addAll(impossible.obstacles());
                yield new Verdict.FitsNowhere(
                        diagnosis.message() + deallocation + impossible.why(),
                        obstacles,
                        impossible.keepsNomination());
            }
        };
    }

    /// All nodes, or those that the pod names, as each pod of a DaemonSet does.
    private List<NodeInfo> candidates(PendingPod pod, Diagnosis diagnosis)
            throws UnschedulableException {
        Optional<Set<String>> names =
                pod.nodeAffinity().affinity().flatMap(NodeSelector::nodeNames);
        if (names.isEmpty()) {
            return model.nodes();
        }
        if (names.get().isEmpty()) {
            throw new UnschedulableException(Obstacle.NODE, "pod affinity terms conflict");
        }
        List<NodeInfo> named =
                names.get().stream().flatMap(name -> model.node(name).stream()).toList();
        diagnosis.add(
                "node(s) didn't satisfy plugin(s) [NodeAffinity]",
                model.nodes().size() - named.size());
        return named;
    }

    private FilterChain filters(PendingPod pod, PodVolumes volumes, Optional<PodDevices> devices) {
        List<NodeFilter> filters = new ArrayList<>();
        filters.add(
                new NodeFitFilter(
                        pod, devices.map(PodDevices::extendedResources).orElse(Set.of())));
        filters.addAll(volumes.filters());
        filters.addAll(SpreadFilter.of(pod, model));
        PodAffinityFilter.of(pod, model.census(), namespaces).ifPresent(filters::add);
        filters.add(new AntiAffinityFilter(pod, model.census(), namespaces));
        devices.ifPresent(filters::add);
        return new FilterChain(pod.footprint(), filters);
    }

    private List<NodeInfo> feasible(
            List<NodeInfo> nodes, FilterChain filters, Diagnosis diagnosis) {
        int percent = Math.max(MIN_PERCENT, BASE_PERCENT - nodes.size() / NODES_PER_PERCENT);
        int enough = Math.max(MIN_NODES, nodes.size() * percent / 100);
        List<NodeInfo> feasible = new ArrayList<>();
        int checked = 0;
        while (checked < nodes.size() && feasible.size() < enough) {
            NodeInfo node = nodes.get((nextIndex + checked++) % nodes.size());
            NodeRejection rejection = filters.check(node);
            if (rejection == null) {
                feasible.add(node);
            } else {
                diagnosis.add(node, rejection);
            }
        }
        nextIndex = (nextIndex + checked) % model.nodes().size();
        return feasible;
    }
}
