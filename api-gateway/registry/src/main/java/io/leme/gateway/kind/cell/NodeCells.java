package io.leme.gateway.kind.cell;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.view.NodeView;
import java.util.Set;
import java.util.TreeSet;

/// Cells of nodes.
final class NodeCells {
    private static final String ROLE_PREFIX = "node-role.kubernetes.io/";
    private static final String ROLE = "kubernetes.io/role";

    private NodeCells() {}

    static void addTo(CellFunctions cells) {
        cells.text("node-status", NodeCells::status);
        cells.text("node-roles", NodeCells::roles);
        cells.text("node-internal-ip", node -> address(node, "InternalIP"));
        cells.text("node-external-ip", node -> address(node, "ExternalIP"));
    }

    private static String status(ObjectNode node) {
        var view = new NodeView(node);
        String readiness = view.ready().isTrue() ? "Ready" : "NotReady";
        return (view.ready().exists() ? readiness : "Unknown")
                + (view.isUnschedulable() ? ",SchedulingDisabled" : "");
    }

    private static String roles(ObjectNode node) {
        Set<String> roles = new TreeSet<>();
        ObjectMeta.of(node)
                .labels()
                .forEach((key, value) -> {
                    if (key.startsWith(ROLE_PREFIX) && key.length() > ROLE_PREFIX.length()) {
                        roles.add(key.substring(ROLE_PREFIX.length()));
                    } else if (key.equals(ROLE) && !value.isEmpty()) {
                        roles.add(value);
                    }
                });
        return CellFunctions.orNone(String.join(",", roles));
    }

    private static String address(ObjectNode node, String type) {
        for (JsonNode address : node.at("/status/addresses")) {
            if (address.path("type").asText("").equals(type)) {
                return address.path("address").asText("");
            }
        }
        return CellFunctions.NONE;
    }
}
