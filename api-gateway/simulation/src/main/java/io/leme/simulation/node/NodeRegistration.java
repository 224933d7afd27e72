package io.leme.simulation.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.ipam.PodRanges;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.SimulationKeys;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Creates the nodes `node-1` to `node-N` once at the start, and deletes those that a start with a
/// larger N has created. As with a kubelet, a deleted node comes back only with a restart.
record NodeRegistration(
        ControllerContext context, Informer nodes, AddressPool addresses, PodRanges ranges) {
    private static final int WORKERS = 32;
    private static final String ORIGIN = SimulationKeys.PREFIX + "origin";
    private static final String FLAG = "flag";
    private static final String NAME_PREFIX = "node-";
    private static final Pattern NAME = Pattern.compile(NAME_PREFIX + "([1-9][0-9]{0,8})");
    private static final List<String> ZONES = List.of("zone-a", "zone-b", "zone-c");

    /// The key in the work queue whose sync deletes the surplus nodes.
    private static final String SURPLUS = "surplus";

    void register(int count) {
        Controller controller =
                context.controller("node-registration", WORKERS, key -> sync(key, count));
        controller.enqueue(new NamespacedName("", SURPLUS));
        for (int number = 1; number <= count; number++) {
            controller.enqueue(new NamespacedName("", NAME_PREFIX + number));
        }
    }

    private void sync(NamespacedName key, int count) {
        if (key.name().equals(SURPLUS)) {
            // A kubelet may not delete its node.
            ApiClient client = context.clientOf("node-controller");
            nodes.all().stream().filter(node -> isSurplus(node, count)).forEach(client::delete);
        } else if (nodes.get(key).isEmpty()) {
            SimulatedNode.client(context, key.name())
                    .createIfAbsent(ApiKind.NODE, node(key.name()));
        }
    }

    private static boolean isSurplus(KubeObject node, int count) {
        return node.annotation(ORIGIN).filter(FLAG::equals).isPresent()
                && number(node.name()) > count;
    }

    /// Zero for a name of another form.
    private static int number(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
    }

    private ObjectNode node(String name) {
        ObjectNode node = ApiKind.NODE.newObject("", name);
        node.withObject("/metadata/annotations").put(ORIGIN, FLAG);
        node.withObject("/metadata/labels")
                .put(SimulationKeys.NODE_LABEL, "true")
                .put("node.kubernetes.io/instance-type", "simulated")
                .put("topology.kubernetes.io/region", "simulated")
                .put("topology.kubernetes.io/zone", ZONES.get((number(name) - 1) % ZONES.size()));
        NodeStatusController.addLabels(node);
        ranges.addTo(node);
        var unwritten = new SimulatedNode(new KubeObject(ApiKind.NODE, node.deepCopy()));
        return node.set("status", NodeStatuses.of(unwritten, addresses, context.now()));
    }
}
