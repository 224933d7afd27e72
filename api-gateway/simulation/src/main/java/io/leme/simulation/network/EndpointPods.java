package io.leme.simulation.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ServiceView;
import io.leme.simulation.node.PodAddresses;
import io.leme.simulation.node.SimulatedNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the simulated pods behind Services, by their EndpointSlices.
///
/// Threads: any.
record EndpointPods(Informer slices, Informer pods, Informer nodes) {
    private static final ObjectIndex ADDRESS =
            new ObjectIndex(
                    slice -> endpoints(slice).map(EndpointPods::address).distinct().toList());

    /// The Services that have an endpoint with the address of a pod.
    Stream<NamespacedName> servicesAt(KubeObject pod) {
        return slices.indexed(ADDRESS, pod.status().path("podIP").asText("")).stream()
                .flatMap(slice -> ObjectIndex.serviceOf(slice).stream());
    }

    /// The ready backends of a TCP port. Without any, as with kube-proxy, those that are
    /// terminating but still serve.
    ///
    /// @param portName empty for the port without a name
    List<PodBackend> of(NamespacedName service, String portName) {
        List<PodBackend> ready =
                select(service, portName, state -> state.path("ready").asBoolean(true));
        return ready.isEmpty()
                ? select(
                        service,
                        portName,
                        state ->
                                state.path("serving").asBoolean(true)
                                        && state.path("terminating").asBoolean(false))
                : ready;
    }

    private List<PodBackend> select(
            NamespacedName service, String portName, Predicate<JsonNode> conditions) {
        Set<PodBackend> found =
                new TreeSet<>(
                        Comparator.comparing((PodBackend each) -> each.pod().toString())
                                .thenComparingInt(PodBackend::port));
        for (KubeObject slice : slices.indexed(ObjectIndex.SERVICE, service.path())) {
            port(slice, portName)
                    .ifPresent(port ->
                            endpoints(slice)
                                    .filter(endpoint ->
                                            conditions.test(endpoint.path("conditions")))
                                    .flatMap(endpoint -> podOf(endpoint).stream())
                                    .forEach(pod ->
                                            found.add(new PodBackend(pod.key(), pod.uid(), port))));
        }
        return List.copyOf(found);
    }

    private static OptionalInt port(KubeObject slice, String name) {
        return slice.tree()
                .path("ports")
                .valueStream()
                .filter(port ->
                        port.path("name").asText("").equals(name)
                                && ServiceView.isTcp(port)
                                && port.hasNonNull("port"))
                .mapToInt(port -> port.path("port").asInt())
                .findFirst();
    }

    private static Stream<JsonNode> endpoints(KubeObject slice) {
        return slice.tree().path("endpoints").valueStream();
    }

    /// The first address, because Kubernetes ignores the others.
    private static String address(JsonNode endpoint) {
        return endpoint.path("addresses").path(0).asText("");
    }

    /// Finds the pod by its address. `targetRef` only tells apart pods on their node's network.
    private Optional<KubeObject> podOf(JsonNode endpoint) {
        String uid = endpoint.at("/targetRef/uid").asText("");
        return PodAddresses.holders(pods, address(endpoint)).stream()
                .filter(pod -> uid.isEmpty() || uid.equals(pod.uid()))
                .filter(pod -> simulatedNode(pod).isPresent())
                .min(Comparator.comparing(KubeObject::name));
    }

    private Optional<SimulatedNode> simulatedNode(KubeObject pod) {
        return SimulatedNode.find(nodes, pod.asPod().nodeName());
    }

    /// The pod of a backend; empty if it has ended, or if its node is silent.
    Optional<KubeObject> reach(PodBackend backend) {
        return pods.get(backend.pod())
                .filter(pod -> pod.uid().equals(backend.uid()) && !pod.asPod().isTerminal())
                .filter(pod -> simulatedNode(pod).filter(node -> !node.isSilent()).isPresent());
    }
}
