package io.leme.gateway.controller;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.NamespacedName;
import org.junit.jupiter.api.Test;

class ReadyNodeControllerTest extends EngineFixture {
    private static final String TAINTS =
            "'taints':[{'key':'a','effect':'NoSchedule'},"
                    + "{'key':'node.kubernetes.io/not-ready','effect':'NoSchedule'},"
                    + "{'key':'node.kubernetes.io/not-ready','effect':'NoExecute'}]";

    private final Resource nodes = resource("", "nodes");

    @Test
    void onlyReadyNodesLoseTheTaintOfNewOnes() {
        for (String name : new String[] {"waiting", "ready"}) {
            createIn(nodes, "", "{'metadata':{'name':'" + name + "'},'spec':{" + TAINTS + "}}");
        }
        try (var _ = ReadyNodeController.start(catalog)) {
            report("waiting", "False");
            report("ready", "True");

            eventually(() -> taints("ready").size() == 2);
        }
        assertThat(taints("ready").toString()).contains("\"a\"", "NoExecute");
        assertThat(taints("waiting")).hasSize(3);
    }

    private JsonNode taints(String node) {
        return nodes.get(new NamespacedName("", node), "").tree().at("/spec/taints");
    }

    private void report(String node, String ready) {
        GatewayWrites.edit(
                nodes,
                new NamespacedName("", node),
                "status",
                changed ->
                        changed.withObjectProperty("status")
                                .putArray("conditions")
                                .addObject()
                                .put("type", "Ready")
                                .put("status", ready));
    }
}
