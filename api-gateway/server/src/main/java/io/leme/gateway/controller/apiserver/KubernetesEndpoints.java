package io.leme.gateway.controller.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.allocation.IpFamily;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.ObjectMeta;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;

/// Maintains the `Endpoints` and the `EndpointSlice` of the service `kubernetes`.
///
/// All API servers of a store have to listen on the same port, as in Kubernetes; one that is the
/// only endpoint can change it. Threads: any.
public final class KubernetesEndpoints {
    private final SystemObject endpoints;
    private final Optional<SystemObject> slice;
    private final EndpointMembership membership;
    private final String own;
    private final int port;
    private final ReentrantLock round = new ReentrantLock();
    private boolean stopped;

    /// @param own address of this gateway
    /// @param port of this gateway
    public KubernetesEndpoints(
            ResourceCatalog catalog, EndpointMembership membership, String own, int port) {
        this.endpoints =
                SystemObject.of(catalog, "", "endpoints", SystemObject.KUBERNETES).orElseThrow();
        this.slice =
                SystemObject.of(
                        catalog, "discovery.k8s.io", "endpointslices", SystemObject.KUBERNETES);
        this.membership = membership;
        this.own = own;
        this.port = port;
    }

    /// Adds this gateway, and removes the servers that are gone. Does nothing after [#leave].
    public void sync() {
        round.lock();
        try {
            if (!stopped) {
                membership.announce();
                reconcile();
            }
        } finally {
            round.unlock();
        }
    }

    /// Removes this gateway for good.
    public void leave() {
        round.lock();
        try {
            stopped = true;
            membership.withdraw();
            if (endpoints.find().isPresent()) {
                reconcile();
            }
        } finally {
            round.unlock();
        }
    }

    /// Whether the endpoints have no address but that of this gateway.
    public boolean isAlone() {
        return endpoints.find().stream()
                .flatMap(each -> each.path("subsets").findValuesAsText("ip").stream())
                .allMatch(own::equals);
    }

    private void reconcile() {
        JsonNode subset = endpoints.maintain(this::setAddresses).at("/subsets/0");
        slice.ifPresent(each -> mirror(subset, each));
    }

    private void setAddresses(ObjectNode object) {
        object.withObject("/metadata/labels")
                .put("endpointslice.kubernetes.io/skip-mirror", "true");
        Set<String> present = Set.copyOf(object.path("subsets").findValuesAsText("ip"));
        var wanted = new TreeSet<>(membership.addresses(present, ObjectMeta.of(object), !stopped));
        if (wanted.isEmpty()) {
            object.remove("subsets");
            return;
        }
        JsonNode ports = object.at("/subsets/0/ports");
        ObjectNode subset = object.putArray("subsets").addObject();
        wanted.forEach(each -> subset.withArrayProperty("addresses").addObject().put("ip", each));
        if (ports.isEmpty() || wanted.equals(Set.of(own))) {
            subset.putArray("ports")
                    .addObject()
                    .put("name", "https")
                    .put("port", port)
                    .put("protocol", "TCP");
        } else {
            subset.set("ports", ports);
        }
    }

    /// As in kube-apiserver, the slice has the IPv4 addresses unless there are only others.
    private static void mirror(JsonNode subset, SystemObject slice) {
        List<String> all = subset.path("addresses").findValuesAsText("ip");
        List<String> version4 = all.stream().filter(each -> !each.contains(":")).toList();
        boolean version6 = version4.isEmpty() && !all.isEmpty();
        String type = (version6 ? IpFamily.V6 : IpFamily.V4).text();
        slice.find()
                .filter(each -> !each.path("addressType").asText("").equals(type))
                .ifPresent(slice::delete);
        var _ =
                slice.maintain(object -> {
                    ObjectMeta.of(object)
                            .writable()
                            .putObject("labels")
                            .put("kubernetes.io/service-name", slice.name().name());
                    object.put("addressType", type);
                    ArrayNode members = object.arrayNode();
                    for (String address : version6 ? all : version4) {
                        ObjectNode member = members.addObject();
                        member.putArray("addresses").add(address);
                        member.putObject("conditions").put("ready", true);
                    }
                    setList(object, "endpoints", members);
                    setList(object, "ports", subset.path("ports").deepCopy());
                });
    }

    /// An empty list may be stored as null, or not at all.
    private static void setList(ObjectNode object, String field, JsonNode list) {
        if (!list.isEmpty()) {
            object.set(field, list);
        } else if (!object.path(field).isEmpty()) {
            object.remove(field);
        }
    }
}
