package io.leme.simulation.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.ipam.PodRanges;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.util.List;

/// Keeps the status and the standard labels of each simulated node that is not silent.
record NodeStatusController(
        ControllerContext context, Informer nodes, AddressPool addresses, PodRanges ranges) {
    private static final int WORKERS = 16;
    private static final int MAX_LABEL_LENGTH = 63;

    void register() {
        context.controller("node-status", WORKERS, this::sync).watch(nodes);
        context.listen(nodes, this::warnOfNewProblems);
    }

    /// Adds the labels that every kubelet sets, unless the node has them.
    static void addLabels(ObjectNode node) {
        ObjectNode labels = node.withObject("/metadata/labels");
        String name = ObjectMeta.of(node).name();
        // The name of a node may be too long for a label.
        if (name.length() <= MAX_LABEL_LENGTH) {
            labels.putIfAbsent("kubernetes.io/hostname", TextNode.valueOf(name));
        }
        labels.putIfAbsent("kubernetes.io/os", TextNode.valueOf("linux"));
        labels.putIfAbsent("kubernetes.io/arch", TextNode.valueOf("amd64"));
        labels.putIfAbsent("beta.kubernetes.io/os", labels.get("kubernetes.io/os"));
        labels.putIfAbsent("beta.kubernetes.io/arch", labels.get("kubernetes.io/arch"));
    }

    private void sync(NamespacedName key) {
        SimulatedNode.find(nodes, key.name())
                .filter(node -> !node.isSilent())
                .ifPresent(this::report);
    }

    private void report(SimulatedNode node) {
        ApiClient client = SimulatedNode.client(context, node.name());
        // The range comes before the status, with which the node begins to run pods.
        KubeObject before =
                client.update(
                        node.object(),
                        changed -> {
                            addLabels(changed);
                            ranges.addTo(changed);
                        });
        KubeObject after =
                client.updateStatus(before, NodeStatuses.of(node, addresses, context.now()));
        for (JsonNode condition : after.status().path("conditions")) {
            JsonNode old = before.condition(condition.path("type").asText()).json();
            if (!old.isMissingNode() && !old.path("status").equals(condition.path("status"))) {
                String reason = condition.path("reason").asText().replace("Kubelet", "Node");
                SimulatedNode.events(context, node.name())
                        .normal(after, reason, "Node " + node.name() + " status is now: " + reason);
            }
        }
    }

    private void warnOfNewProblems(InformerEvent change) {
        KubeObject node = change.object();
        List<String> known =
                switch (change) {
                    case InformerEvent.Added _ -> List.of();
                    case InformerEvent.Updated(KubeObject before, _) -> problems(before);
                    case InformerEvent.Deleted _ -> problems(node);
                };
        for (String problem : problems(node)) {
            if (!known.contains(problem)) {
                SimulatedNode.events(context, node.name()).warning(node, "InvalidStage", problem);
            }
        }
    }

    private static List<String> problems(KubeObject node) {
        return SimulatedNode.of(node).map(SimulatedNode::problems).orElse(List.of());
    }
}
