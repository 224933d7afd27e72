package io.leme.machinery.placement;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.TaintEffect;
import java.util.List;

/// An entry of `spec.taints` of a node, without the time when it was added.
public record Taint(String key, String value, String effect) {
    public Taint(String key, TaintEffect effect) {
        this(key, "", effect.text());
    }

    public static Taint of(JsonNode taint) {
        return new Taint(
                taint.path("key").asText(""),
                taint.path("value").asText(""),
                taint.path("effect").asText(""));
    }

    public static List<Taint> ofNode(KubeObject node) {
        return node.asNode().taints().valueStream().map(Taint::of).toList();
    }

    public boolean has(TaintEffect wanted) {
        return effect.equals(wanted.text());
    }

    /// Whether new pods that do not tolerate the taint are kept off the node.
    public boolean preventsScheduling() {
        return has(TaintEffect.NO_SCHEDULE) || evicts();
    }

    /// Whether running pods that do not tolerate the taint are evicted.
    public boolean evicts() {
        return has(TaintEffect.NO_EXECUTE);
    }

    /// Whether an administrator has declared that a node, which is not ready, is switched off.
    public static boolean isOutOfService(KubeObject node) {
        return !node.asNode().ready().isTrue()
                && ofNode(node).stream()
                        .anyMatch(each -> each.key().equals("node.kubernetes.io/out-of-service"));
    }
}
