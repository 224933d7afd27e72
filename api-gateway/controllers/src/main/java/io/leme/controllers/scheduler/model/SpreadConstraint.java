package io.leme.controllers.scheduler.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelRequirement;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.view.ApiEnum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// An entry of `topologySpreadConstraints`. A domain is the set of nodes that have one value of the
/// topology key.
///
/// @param required whether a node that would exceed the skew is excluded, not only scored lower
public record SpreadConstraint(
        String topologyKey,
        int maxSkew,
        int minDomains,
        boolean required,
        PodSelection pods,
        boolean honorsNodeAffinity,
        boolean honorsTaints) {
    public static final String HOSTNAME = "kubernetes.io/hostname";
    public static final String ZONE = "topology.kubernetes.io/zone";

    private static final int DEFAULT_NODE_SKEW = 3;
    private static final int DEFAULT_ZONE_SKEW = 5;

    private enum WhenUnsatisfiable implements ApiEnum {
        DO_NOT_SCHEDULE,
        SCHEDULE_ANYWAY
    }

    private enum NodeInclusionPolicy implements ApiEnum {
        HONOR,
        IGNORE
    }

    /// The constraints of a pod that has none of its own, and belongs to a workload or a Service.
    public static List<SpreadConstraint> defaults(String namespace, LabelSelector siblings) {
        PodSelection pods = selection(namespace, siblings);
        return List.of(
                new SpreadConstraint(HOSTNAME, DEFAULT_NODE_SKEW, 1, false, pods, true, false),
                new SpreadConstraint(ZONE, DEFAULT_ZONE_SKEW, 1, false, pods, true, false));
    }

    static SpreadConstraint of(KubeObject pod, JsonNode constraint) {
        return new SpreadConstraint(
                constraint.path("topologyKey").asText(),
                constraint.path("maxSkew").asInt(1),
                constraint.path("minDomains").asInt(1),
                WhenUnsatisfiable.DO_NOT_SCHEDULE.is(constraint.path("whenUnsatisfiable")),
                ApiFields.selector(constraint.path("labelSelector"))
                        .map(selector -> narrowed(selector, pod, constraint.path("matchLabelKeys")))
                        .map(selector -> selection(pod.namespace(), selector))
                        .orElse(PodSelection.NONE),
                !NodeInclusionPolicy.IGNORE.is(constraint.path("nodeAffinityPolicy")),
                NodeInclusionPolicy.HONOR.is(constraint.path("nodeTaintsPolicy")));
    }

    /// Whether the pods on this node count, by the node inclusion policies.
    public boolean includes(NodeInfo node, PendingPod pod) {
        return (!honorsNodeAffinity || pod.selects(node)) && (!honorsTaints || pod.tolerates(node));
    }

    /// Whether the node is in a domain of each constraint.
    public static boolean allApplyTo(List<SpreadConstraint> constraints, NodeInfo node) {
        for (SpreadConstraint constraint : constraints) {
            if (node.label(constraint.topologyKey) == null) {
                return false;
            }
        }
        return true;
    }

    private static LabelSelector narrowed(LabelSelector selector, KubeObject pod, JsonNode keys) {
        List<LabelRequirement> requirements = new ArrayList<>(selector.requirements());
        for (JsonNode key : keys) {
            String value = pod.label(key.asText());
            if (value != null) {
                requirements.add(new LabelRequirement.In(key.asText(), Set.of(value)));
            }
        }
        return new LabelSelector(requirements);
    }

    /// As in Kubernetes, an empty selector counts no pod.
    private static PodSelection selection(String namespace, LabelSelector selector) {
        return selector.isEverything()
                ? PodSelection.NONE
                : new PodSelection(Optional.of(Set.of(namespace)), selector, false);
    }
}
