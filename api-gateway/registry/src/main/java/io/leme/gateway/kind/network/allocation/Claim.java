package io.leme.gateway.kind.network.allocation;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;

/// A service's request for a cluster IP or a node port.
///
/// @param value an address in its canonical form, or a port
/// @param uid of the allocation; it differs between services that have had the same name
record Claim(String value, NamespacedName service, String uid) {
    static NamespacedName ownerOf(ApiObject allocation) {
        JsonNode owner = allocation.tree().at("/spec/parentRef");
        return new NamespacedName(
                owner.path("namespace").asText(""), owner.path("name").asText(""));
    }

    boolean hasUidOf(ApiObject allocation) {
        return allocation.meta().uid().equals(uid);
    }

    boolean isRecordedBy(ApiObject allocation) {
        return hasUidOf(allocation) && ownerOf(allocation).equals(service);
    }
}
