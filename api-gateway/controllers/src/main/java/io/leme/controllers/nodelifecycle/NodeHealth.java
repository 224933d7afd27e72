package io.leme.controllers.nodelifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.placement.Taint;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import io.leme.machinery.view.TaintEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The conditions of a node, and the taints that follow from them.
final class NodeHealth {
    private static final String PREFIX = "node.kubernetes.io/";
    private static final String NOT_READY = PREFIX + "not-ready";
    private static final String UNREACHABLE = PREFIX + "unreachable";
    private static final String UNSCHEDULABLE = PREFIX + "unschedulable";

    /// The key of the `NoSchedule` taint for each condition that is true when something is wrong.
    private static final Map<String, String> TAINT_KEYS =
            Map.of(
                    "MemoryPressure", "node.kubernetes.io/memory-pressure",
                    "DiskPressure", "node.kubernetes.io/disk-pressure",
                    "PIDPressure", "node.kubernetes.io/pid-pressure",
                    "NetworkUnavailable", "node.kubernetes.io/network-unavailable");

    private NodeHealth() {}

    /// The status of a node whose kubelet is silent.
    static ObjectNode unknownStatus(KubeObject node, Instant now) {
        ObjectNode status = node.copyOfStatus();
        for (String type : List.of("Ready", "MemoryPressure", "DiskPressure", "PIDPressure")) {
            Condition before = Condition.find(status, type);
            if (before.is(ConditionStatus.UNKNOWN)) {
                continue;
            }
            ObjectNode condition = status.objectNode().put("type", type);
            condition.put("status", ConditionStatus.UNKNOWN.text());
            if (!before.exists()) {
                condition.put("lastHeartbeatTime", KubernetesTime.seconds(node.created()));
                condition.put("reason", "NodeStatusNeverUpdated");
                condition.put("message", "Kubelet never posted node status.");
            } else {
                condition.set("lastHeartbeatTime", before.json().get("lastHeartbeatTime"));
                condition.put("reason", "NodeStatusUnknown");
                condition.put("message", "Kubelet stopped posting node status.");
            }
            Condition.set(status, condition, now);
        }
        return status;
    }

    /// The taints that a node should have: those that follow from its conditions, and all that this
    /// controller does not manage.
    ///
    /// @param evict whether a node that is not ready gets a `NoExecute` taint
    static List<JsonNode> taints(KubeObject node, boolean evict, Instant now) {
        Set<Taint> missing = wanted(node, evict);
        List<JsonNode> all = new ArrayList<>();
        for (JsonNode entry : node.asNode().taints()) {
            Taint taint = Taint.of(entry);
            if (!isManaged(taint) || missing.remove(new Taint(taint.key(), "", taint.effect()))) {
                all.add(entry);
            }
        }
        for (Taint taint : missing) {
            ObjectNode entry = JsonNodeFactory.instance.objectNode().put("key", taint.key());
            entry.put("effect", taint.effect()).put("timeAdded", KubernetesTime.seconds(now));
            all.add(entry);
        }
        return all;
    }

    /// Whether the conditions call for a `NoExecute` taint, and the node has none of that kind yet.
    static boolean awaitsEviction(KubeObject node) {
        return taintKey("Ready", node.asNode().ready()) != null
                && Taint.ofNode(node).stream()
                        .noneMatch(taint -> taint.evicts() && isManaged(taint));
    }

    private static Set<Taint> wanted(KubeObject node, boolean evict) {
        Set<Taint> wanted = new LinkedHashSet<>();
        for (JsonNode condition : node.status().path("conditions")) {
            String type = condition.path("type").asText("");
            String key = taintKey(type, new Condition(condition));
            if (key != null) {
                wanted.add(new Taint(key, TaintEffect.NO_SCHEDULE));
                if (evict && type.equals("Ready")) {
                    wanted.add(new Taint(key, TaintEffect.NO_EXECUTE));
                }
            }
        }
        if (node.asNode().isUnschedulable()) {
            wanted.add(new Taint(UNSCHEDULABLE, TaintEffect.NO_SCHEDULE));
        }
        return wanted;
    }

    private static @Nullable String taintKey(String type, Condition condition) {
        if (!type.equals("Ready")) {
            return condition.isTrue() ? TAINT_KEYS.get(type) : null;
        }
        if (condition.is(ConditionStatus.FALSE)) {
            return NOT_READY;
        }
        return condition.is(ConditionStatus.UNKNOWN) ? UNREACHABLE : null;
    }

    private static boolean isManaged(Taint taint) {
        String key = taint.key();
        if (key.equals(NOT_READY) || key.equals(UNREACHABLE)) {
            return taint.preventsScheduling();
        }
        return taint.has(TaintEffect.NO_SCHEDULE)
                && (key.equals(UNSCHEDULABLE) || TAINT_KEYS.containsValue(key));
    }
}
