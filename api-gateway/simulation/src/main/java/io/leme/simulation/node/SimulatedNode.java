package io.leme.simulation.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.meta.User;
import io.leme.machinery.placement.Taint;
import io.leme.simulation.node.pod.SysctlAllowlist;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A Node with the label of simulated nodes, and what its annotations tell it to do.
public record SimulatedNode(KubeObject object) {

    private static final String PRESSURE = SimulationKeys.PREFIX + "pressure";
    private static final String NOT_READY = "not-ready";

    /// Empty if there is no such node, or if it is not simulated.
    public static Optional<SimulatedNode> find(Informer nodes, String name) {
        return nodes.get("", name).flatMap(SimulatedNode::of);
    }

    static Optional<SimulatedNode> of(KubeObject node) {
        return node.asNode().isSimulated()
                ? Optional.of(new SimulatedNode(node))
                : Optional.empty();
    }

    /// The client of the kubelet of a node.
    static ApiClient client(ControllerContext context, String name) {
        return context.client(User.authenticated("system:node:" + name, "", List.of(User.NODES)));
    }

    static EventRecorder events(ControllerContext context, String name) {
        return context.events(client(context, name), "kubelet").onHost(name);
    }

    String name() {
        return object.name();
    }

    /// Whether the node writes nothing, like one that has lost power.
    public boolean isSilent() {
        return state().equals(SimulationKeys.SILENT);
    }

    boolean isReady() {
        return !isSilent() && !state().equals(NOT_READY);
    }

    private String state() {
        return object.annotation(SimulationKeys.NODE_STATE).orElse("ready");
    }

    /// Like a kubelet whose container runtime is down, a node that is not ready leaves its pods as
    /// they are.
    boolean runsPods() {
        return isReady() && !address().isEmpty();
    }

    /// Empty until the status is written.
    String address() {
        JsonNode addresses = object.status().path("addresses");
        return JsonFields.find(addresses, "type", "InternalIP").path("address").asText("");
    }

    List<NodePressure> pressures() {
        return pressureNames().stream().flatMap(name -> NodePressure.of(name).stream()).toList();
    }

    private List<String> pressureNames() {
        return object.annotation(PRESSURE)
                .map(names -> Stream.of(names.split(",")).map(String::strip).toList())
                .orElse(List.of());
    }

    /// The pressures that evict pods: those whose taint the node already has. Without the taint,
    /// the scheduler would put the replacements on the same node.
    List<NodePressure> evictingPressures() {
        return pressures().stream()
                .filter(pressure -> Taint.ofNode(object).contains(pressure.taint()))
                .toList();
    }

    /// A message for each annotation with a wrong value.
    List<String> problems() {
        List<String> problems = new ArrayList<>(new SysctlAllowlist(object).problems());
        if (!List.of("ready", NOT_READY, SimulationKeys.SILENT).contains(state())) {
            problems.add(
                    "The annotation %s must be ready, not-ready or silent"
                            .formatted(SimulationKeys.NODE_STATE));
        }
        if (pressures().size() < pressureNames().size()) {
            problems.add("The annotation " + PRESSURE + " must be a list of memory, disk and pid");
        }
        return problems;
    }
}
