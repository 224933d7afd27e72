package io.leme.controllers.daemonset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.StatusEdits;
import io.leme.controllers.owner.CountOrPercent;
import io.leme.controllers.owner.Deadlines;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.UpdateStrategy;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The state of a set during one sync.
///
/// @param nodes all nodes, in the order of a rollout
/// @param elsewhere the pods of each node that is gone or was never readable
record DaemonSetState(
        KubeObject set,
        DaemonTemplate template,
        List<DaemonNode> nodes,
        List<DaemonNode> elsewhere,
        Set<KubeObject> available) {
    static DaemonSetState of(
            KubeObject set,
            DaemonTemplate template,
            List<KubeObject> nodes,
            List<KubeObject> pods,
            Deadlines deadlines) {
        Map<String, List<KubeObject>> byNode =
                pods.stream()
                        .filter(pod -> !(pod.isTerminating() && pod.asPod().isTerminal()))
                        .collect(
                                Collectors.groupingBy(
                                        DaemonTemplate::targetNode,
                                        HashMap::new,
                                        Collectors.toList()));
        byNode.remove("");
        List<DaemonNode> all = new ArrayList<>();
        for (KubeObject node : nodes) {
            List<KubeObject> own =
                    Objects.requireNonNullElse(byNode.remove(node.name()), List.of());
            all.add(new DaemonNode(node.name(), template.fit(node), own));
        }
        List<DaemonNode> elsewhere = new ArrayList<>();
        byNode.forEach((name, own) ->
                elsewhere.add(new DaemonNode(name, DaemonTemplate.Fit.TOLERATED, own)));
        return new DaemonSetState(
                set, template, all, elsewhere, Set.copyOf(deadlines.available(set, pods)));
    }

    List<DaemonNode> wantedNodes() {
        return nodes.stream().filter(DaemonNode::isWanted).toList();
    }

    /// The unscheduled pods for nodes that are gone. Scheduled ones are left to the pod garbage
    /// collector.
    List<KubeObject> stranded(Predicate<String> isGone) {
        return elsewhere.stream()
                .filter(node -> isGone.test(node.name()))
                .flatMap(node -> node.remaining().stream())
                .filter(pod -> !pod.asPod().isScheduled())
                .toList();
    }

    boolean isAvailable(KubeObject pod) {
        return available.contains(pod);
    }

    boolean isRolling() {
        return !UpdateStrategy.ON_DELETE.is(set.spec().at("/updateStrategy/type"));
    }

    /// Whether an update starts the new pod of a node before it deletes the old one.
    boolean surges() {
        return isRolling() && limit("maxSurge", 1) > 0;
    }

    /// A limit of the rolling update in pods; a percentage of `total` is rounded up.
    int limit(String field, int total) {
        JsonNode limit = set.spec().at("/updateStrategy/rollingUpdate").path(field);
        return CountOrPercent.resolve(limit, total, RoundingMode.CEILING);
    }

    /// Of several pods on a node, the first one counts.
    ObjectNode status(int collisionCount) {
        List<DaemonNode> wanted = wantedNodes();
        List<KubeObject> pods =
                wanted.stream().flatMap(node -> node.pods().stream().limit(1)).toList();
        long misscheduled =
                nodes.stream().filter(node -> !node.isWanted() && !node.pods().isEmpty()).count();
        long serving = pods.stream().filter(this::isAvailable).count();
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        status.put("currentNumberScheduled", pods.size())
                .put("numberMisscheduled", misscheduled)
                .put("desiredNumberScheduled", wanted.size())
                .put("numberReady", pods.stream().filter(each -> each.asPod().isReady()).count())
                .put("observedGeneration", set.generation());
        long updated = pods.stream().filter(template::isUpdated).count();
        StatusEdits.putCount(status, "updatedNumberScheduled", updated);
        StatusEdits.putCount(status, "numberAvailable", serving);
        StatusEdits.putCount(status, "numberUnavailable", wanted.size() - serving);
        StatusEdits.putCount(status, "collisionCount", collisionCount);
        StatusEdits.keepConditions(status, set);
        return status;
    }
}
