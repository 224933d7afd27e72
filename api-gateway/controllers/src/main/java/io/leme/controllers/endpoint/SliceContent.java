package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import java.util.Set;

/// An address type, ports and endpoints: those of one EndpointSlice, or those that are to be spread
/// over several.
///
/// @param addressType `IPv4` or `IPv6`
record SliceContent(String addressType, List<BackendPort> ports, List<JsonNode> endpoints) {
    static SliceContent of(KubeObject slice) {
        JsonNode tree = slice.tree();
        return new SliceContent(
                tree.path("addressType").asText(""),
                BackendPort.listOf(tree.path("ports")),
                tree.path("endpoints").valueStream().toList());
    }

    /// Whether the endpoints of both may share a slice.
    boolean isCompatible(SliceContent other) {
        return addressType.equals(other.addressType)
                && Set.copyOf(ports).equals(Set.copyOf(other.ports));
    }

    SliceContent with(List<JsonNode> others) {
        return new SliceContent(addressType, ports, others);
    }

    void writeTo(ObjectNode slice) {
        slice.put("addressType", addressType).putArray("endpoints").addAll(endpoints);
        slice.putArray("ports").addAll(ports.stream().map(BackendPort::inSlice).toList());
    }
}
