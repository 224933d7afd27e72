package io.leme.controllers.nodelifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.ConditionStatus;
import java.util.List;

/// Marks the pods of a node as not ready when its state becomes `Unknown`. A node that reports
/// `False` has a kubelet, which speaks for its pods. Each pod is a key, so a refused write of the
/// node or of another pod does not keep it in its Services.
final class UnreachablePods extends ObjectController {
    private static final int WORKERS = 4;

    private final Informer nodes;

    private UnreachablePods(ControllerContext context) {
        super(context, ApiKind.POD, WORKERS, "node-controller");
        this.nodes = context.informer(ApiKind.NODE);
    }

    static void register(ControllerContext context) {
        var self = new UnreachablePods(context);
        // Not on updates, because a kubelet that returns may report its pods before its node.
        self.controller.watch(
                self.objects,
                change ->
                        change instanceof InformerEvent.Added && change.object().asPod().isReady());
        self.controller.watchRelated(
                self.nodes,
                change ->
                        isUnknown(change.object())
                                ? self.objects.indexed(
                                        ObjectIndex.NODE_NAME, change.object().name())
                                : List.of());
    }

    private static boolean isUnknown(KubeObject node) {
        return node.asNode().ready().is(ConditionStatus.UNKNOWN);
    }

    @Override
    protected void sync(KubeObject pod) {
        if (pod.asPod().isReady()
                && nodes.get("", pod.asPod().nodeName())
                        .filter(UnreachablePods::isUnknown)
                        .isPresent()) {
            ObjectNode condition = pod.asPod().ready().json().deepCopy();
            condition.put("status", ConditionStatus.FALSE.text());
            client.updateStatus(pod, StatusEdits.withCondition(pod, condition, context.now()));
            events.warning(pod, "NodeNotReady", "Node is not ready");
        }
    }
}
