package io.leme.controllers.scheduler.filter;

import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.machinery.placement.HostPort;
import io.leme.machinery.placement.ResourceVector;
import io.leme.machinery.placement.Taint;
import io.leme.machinery.view.TaintEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The checks that need only the node itself, in the order of kube-scheduler: NodeUnschedulable,
/// TaintToleration, NodeAffinity, NodePorts and NodeResourcesFit.
///
/// @param delegated the extended resources that devices supply on a node that has none of them
public record NodeFitFilter(PendingPod pod, Set<String> delegated) implements NodeFilter {
    private static final Taint CORDON =
            new Taint("node.kubernetes.io/unschedulable", TaintEffect.NO_SCHEDULE);
    private static final NodeRejection CORDONED =
            NodeRejection.unresolvable(Obstacle.NODE, "node(s) were unschedulable");
    private static final NodeRejection TAINTED =
            NodeRejection.unresolvable(Obstacle.NODE, "node(s) had untolerated taint(s)");
    private static final NodeRejection NOT_SELECTED =
            NodeRejection.unresolvable(
                    Obstacle.NODE, "node(s) didn't match Pod's node affinity/selector");
    private static final NodeRejection PORTS_TAKEN =
            NodeRejection.resolvable(
                    Obstacle.ROOM, "node(s) didn't have free ports for the requested pod ports");

    @Override
    public @Nullable NodeRejection check(NodeInfo node) {
        if (node.isUnschedulable() && !pod.tolerations().tolerate(CORDON)) {
            return CORDONED;
        }
        if (!pod.tolerates(node)) {
            return TAINTED;
        }
        if (!pod.selects(node)) {
            return NOT_SELECTED;
        }
        if (HostPort.anyConflict(pod.footprint().hostPorts(), node.hostPorts())) {
            return PORTS_TAKEN;
        }
        return checkResources(node);
    }

    private @Nullable NodeRejection checkResources(NodeInfo node) {
        ResourceVector requests = pod.footprint().requests();
        for (String resource : delegated) {
            if (node.allocatable().get(resource) == 0) {
                requests = requests.with(resource, 0);
            }
        }
        List<String> lacking = requests.exceeding(node.free());
        if (lacking.isEmpty() && !node.hasMaxPods()) {
            return null;
        }
        List<String> reasons = new ArrayList<>();
        if (node.hasMaxPods()) {
            reasons.add("Too many pods");
        }
        lacking.forEach(resource -> reasons.add("Insufficient " + resource));
        boolean fitsEmptyNode = requests.exceeding(node.allocatable()).isEmpty();
        return new NodeRejection(
                fitsEmptyNode ? Obstacle.ROOM : Obstacle.NODE, reasons, fitsEmptyNode);
    }
}
