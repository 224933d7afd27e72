package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.view.NodeView;
import io.leme.machinery.view.TaintEffect;

/// Gives new nodes the taint that keeps pods away until they are ready. This is the plugin
/// `TaintNodesByCondition` of kube-apiserver. A controller removes the taint.
public final class NewNodeTaint implements AdmissionPlugin {
    private static final GroupResource NODES = new GroupResource("", "nodes");
    private static final String KEY = "node.kubernetes.io/not-ready";

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode node = request.object();
        if (node != null
                && request.operation() == AdmissionRequest.Operation.CREATE
                && request.resource().groupResource().equals(NODES)
                && !isOn(node)) {
            taints(node).addObject().put("key", KEY).put("effect", TaintEffect.NO_SCHEDULE.text());
        }
    }

    /// Whether a node has the taint.
    public static boolean isOn(ObjectNode node) {
        return new NodeView(node).taints().valueStream().anyMatch(NewNodeTaint::isThis);
    }

    /// A copy of a node without the taint.
    public static ObjectNode without(ObjectNode node) {
        ObjectNode copy = node.deepCopy();
        ArrayNode taints = taints(copy);
        taints.removeIf(NewNodeTaint::isThis);
        if (taints.isEmpty()) {
            copy.withObjectProperty("spec").remove("taints");
        }
        return copy;
    }

    private static ArrayNode taints(ObjectNode node) {
        return node.withObjectProperty("spec").withArrayProperty("taints");
    }

    private static boolean isThis(JsonNode taint) {
        return taint.path("key").asText("").equals(KEY)
                && TaintEffect.NO_SCHEDULE.is(taint.path("effect"));
    }
}
