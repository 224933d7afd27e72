package io.leme.simulation.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.placement.ResourceVector;
import io.leme.machinery.view.Condition;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;

/// Computes the status of a simulated node. It adds what is absent, and keeps the capacity, the
/// addresses and the system information that someone else has set.
final class NodeStatuses {
    private static final int KUBELET_PORT = 10250;
    private static final Map<String, String> CAPACITY =
            Map.of("cpu", "32", "memory", "128Gi", "ephemeral-storage", "1Ti", "pods", "250");
    private static final Map<String, String> SYSTEM =
            Map.of(
                    "kubeletVersion", "v1.37.0+leme",
                    "containerRuntimeVersion", SimulationKeys.RUNTIME,
                    "osImage", "Simulated node",
                    "kernelVersion", "6.12.0",
                    "operatingSystem", "linux",
                    "architecture", "amd64");

    private NodeStatuses() {}

    static ObjectNode of(SimulatedNode node, AddressPool addresses, Instant now) {
        ObjectNode status = node.object().copyOfStatus();
        ObjectNode endpoint = status.withObject("/daemonEndpoints/kubeletEndpoint");
        boolean firstReport = endpoint.path("Port").asInt() == 0;
        if (firstReport) {
            endpoint.put("Port", KUBELET_PORT);
        }
        addResources(status, firstReport);
        if (node.address().isEmpty()) {
            ArrayNode all = status.withArrayProperty("addresses");
            all.insertObject(0).put("type", "InternalIP").put("address", addresses.next());
            if (!all.findValuesAsText("type").contains("Hostname")) {
                all.addObject().put("type", "Hostname").put("address", node.name());
            }
        }
        addSystem(status.withObjectProperty("nodeInfo"), node.object());
        if (!status.has("declaredFeatures")) {
            // Without them, the API refuses these kinds of resizes.
            status.putArray("declaredFeatures")
                    .add("InPlacePodLevelResourcesVerticalScaling")
                    .add("InPlacePodVerticalScalingInitContainers");
        }
        for (NodePressure pressure : NodePressure.values()) {
            report(status, pressure.condition(node.pressures().contains(pressure)), now);
        }
        report(
                status,
                node.isReady()
                        ? Condition.of(
                                "Ready", true, "KubeletReady", "kubelet is posting ready status")
                        : Condition.of(
                                "Ready", false, "KubeletNotReady", "container runtime is down"),
                now);
        return status;
    }

    /// A new node may name a resource in either list. From then on, as with a kubelet, all of an
    /// extended resource's capacity is allocatable, and removing the capacity removes the resource.
    private static void addResources(ObjectNode status, boolean firstReport) {
        ObjectNode capacity = status.withObjectProperty("capacity");
        ObjectNode allocatable = status.withObjectProperty("allocatable");
        if (!firstReport) {
            allocatable.properties().removeIf(each -> each.getKey().contains("/"));
        }
        allocatable.forEachEntry(capacity::putIfAbsent);
        CAPACITY.forEach((name, amount) -> capacity.putIfAbsent(name, TextNode.valueOf(amount)));
        for (Map.Entry<String, JsonNode> each : capacity.properties()) {
            String name = each.getKey();
            if (!allocatable.has(name)
                    || ResourceVector.amount(name, allocatable.get(name))
                            > ResourceVector.amount(name, each.getValue())) {
                allocatable.set(name, each.getValue());
            }
        }
    }

    private static void addSystem(ObjectNode info, KubeObject node) {
        fill(info, "operatingSystem", node.labels().path("kubernetes.io/os").asText(""));
        fill(info, "architecture", node.labels().path("kubernetes.io/arch").asText(""));
        SYSTEM.forEach((field, value) -> fill(info, field, value));
    }

    private static void fill(ObjectNode info, String field, String value) {
        if (info.path(field).asText("").isEmpty()) {
            info.put(field, value);
        }
    }

    /// An unchanged condition keeps its times, because the Lease is the heartbeat.
    private static void report(ObjectNode status, ObjectNode condition, Instant now) {
        JsonNode before = Condition.find(status, condition.path("type").asText()).json();
        if (Stream.of("status", "reason")
                .anyMatch(key -> !before.path(key).equals(condition.path(key)))) {
            condition.put("lastHeartbeatTime", KubernetesTime.seconds(now));
            Condition.set(status, condition, now);
        }
    }
}
