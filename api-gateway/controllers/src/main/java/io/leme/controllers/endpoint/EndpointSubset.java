package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/// A subset of an Endpoints object: addresses that all serve at the same ports.
record EndpointSubset(List<BackendPort> ports, List<JsonNode> ready, List<JsonNode> notReady) {
    private static final Comparator<JsonNode> BY_ADDRESS =
            Comparator.<JsonNode, String>comparing(address -> address.path("ip").asText(""))
                    .thenComparing(address -> address.path("targetRef").path("uid").asText(""));

    static List<EndpointSubset> listOf(KubeObject endpoints) {
        return endpoints.tree().path("subsets").valueStream().map(EndpointSubset::of).toList();
    }

    private static EndpointSubset of(JsonNode subset) {
        return new EndpointSubset(
                BackendPort.listOf(subset.path("ports")),
                subset.path("addresses").valueStream().toList(),
                subset.path("notReadyAddresses").valueStream().toList());
    }

    /// The canonical form: each port is in one subset, together with the ports that have the same
    /// addresses. An address that is listed as both ready and not ready is not ready.
    static List<EndpointSubset> repack(List<EndpointSubset> subsets) {
        Map<List<BackendPort>, List<EndpointSubset>> byPort = new LinkedHashMap<>();
        for (EndpointSubset subset : subsets) {
            for (List<BackendPort> port : subset.singlePorts()) {
                byPort.computeIfAbsent(port, _ -> new ArrayList<>()).add(subset);
            }
        }
        Map<EndpointSubset, List<BackendPort>> byAddresses = new LinkedHashMap<>();
        byPort.forEach((port, parts) ->
                byAddresses.computeIfAbsent(union(parts), _ -> new ArrayList<>()).addAll(port));
        return byAddresses.entrySet().stream()
                .map(each ->
                        new EndpointSubset(
                                each.getValue(), each.getKey().ready, each.getKey().notReady))
                .toList();
    }

    /// Addresses of a headless service may have no port.
    private List<List<BackendPort>> singlePorts() {
        return ports.isEmpty() ? List.of(ports) : ports.stream().map(List::of).toList();
    }

    private static EndpointSubset union(List<EndpointSubset> parts) {
        Set<JsonNode> ready = new TreeSet<>(BY_ADDRESS);
        Set<JsonNode> notReady = new TreeSet<>(BY_ADDRESS);
        for (EndpointSubset part : parts) {
            ready.addAll(part.ready);
            notReady.addAll(part.notReady);
        }
        ready.removeAll(notReady);
        return new EndpointSubset(List.of(), List.copyOf(ready), List.copyOf(notReady));
    }

    /// Keeps at most `max` addresses in all, the ready ones first. Subsets give up addresses in
    /// proportion to their size.
    static List<EndpointSubset> truncate(List<EndpointSubset> subsets, int max) {
        int ready = subsets.stream().mapToInt(subset -> subset.ready.size()).sum();
        List<List<JsonNode>> keptReady = share(subsets, EndpointSubset::ready, max);
        List<List<JsonNode>> keptNotReady =
                share(subsets, EndpointSubset::notReady, Math.max(0, max - ready));
        return IntStream.range(0, subsets.size())
                .mapToObj(i ->
                        new EndpointSubset(
                                subsets.get(i).ports, keptReady.get(i), keptNotReady.get(i)))
                .filter(subset -> subset.size() > 0)
                .toList();
    }

    private static List<List<JsonNode>> share(
            List<EndpointSubset> subsets, Function<EndpointSubset, List<JsonNode>> part, int max) {
        List<List<JsonNode>> lists = subsets.stream().map(part).toList();
        long total = lists.stream().mapToInt(List::size).sum();
        if (total <= max) {
            return lists;
        }
        List<List<JsonNode>> shares = new ArrayList<>();
        int left = max;
        for (List<JsonNode> list : lists) {
            int count = (int) Math.min(left, Math.ceilDiv((long) list.size() * max, total));
            shares.add(list.subList(0, count));
            left -= count;
        }
        return shares;
    }

    int size() {
        return ready.size() + notReady.size();
    }

    ObjectNode toJson() {
        ObjectNode subset = JsonNodeFactory.instance.objectNode();
        ready.forEach(address -> subset.withArrayProperty("addresses").add(address));
        notReady.forEach(address -> subset.withArrayProperty("notReadyAddresses").add(address));
        ports.forEach(port -> subset.withArrayProperty("ports").add(port.inSubset()));
        return subset;
    }
}
