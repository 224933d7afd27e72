package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.kind.network.allocation.AddressRange;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.format.PortRange;
import io.leme.machinery.meta.option.ListOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Gateways with networks of their own on one store, and short forms for their services.
public abstract class ServiceFixture extends EngineFixture {
    protected static final String SERVICES = "/registry/services/specs/";

    /// One gateway.
    protected record Gateway(BuiltInKinds.Served served) {
        public Resource services() {
            return served.catalog()
                    .find(new GroupVersionResource("", "v1", "services"))
                    .orElseThrow();
        }

        /// @param spec its fields, to which a port is added unless it has some
        public JsonNode create(String name, String spec) {
            return GatewayWrites.create(services(), "default", service(name, spec))
                    .tree()
                    .path("spec");
        }

        /// Replaces the whole spec.
        public JsonNode replace(String name, String spec) {
            return GatewayWrites.update(services(), name("default", name), "", service(name, spec))
                    .tree()
                    .path("spec");
        }

        /// Replaces some fields of the spec.
        public JsonNode change(String name, String fields) {
            ObjectNode service = services().get(name("default", name), "").copy();
            service.withObjectProperty("spec").setAll(tree("{" + fields + "}"));
            return GatewayWrites.update(services(), name("default", name), "", service)
                    .tree()
                    .path("spec");
        }

        public void delete(String name) {
            GatewayWrites.delete(services(), name("default", name));
        }

        public void repair() {
            served.services().allocators().repair().run();
        }
    }

    /// @param networks separated by commas
    protected Gateway gateway(String networks, String nodePorts) {
        var network =
                new ServiceNetwork(
                        Stream.of(networks.split(",", -1))
                                .map(each -> new AddressRange(IpNetwork.parse(each).orElseThrow()))
                                .toList(),
                        PortRange.parse(nodePorts).orElseThrow());
        return new Gateway(BuiltInKinds.serve(served.dependencies(), stores, network, Map.of()));
    }

    protected static ObjectNode service(String name, String spec) {
        ObjectNode service =
                tree(
                        ("{'kind':'Service','apiVersion':'v1',"
                                        + "'metadata':{'name':'%s','namespace':'default'},"
                                        + "'spec':{%s}}")
                                .formatted(name, spec));
        service.withObjectProperty("spec")
                .putIfAbsent("ports", tree("{'a':[{'port':80}]}").path("a"));
        return service;
    }

    protected static String nodePort(int port) {
        return "'type':'NodePort','ports':[{'port':80,'nodePort':%d}]".formatted(port);
    }

    protected List<String> addresses() {
        return names(resource("networking.k8s.io", "ipaddresses").list("", ListOptions.ALL));
    }

    /// The value of a key, which must be JSON.
    protected Optional<ObjectNode> stored(String key) {
        return keys.read(key).entries().stream()
                .findFirst()
                .map(each -> tree(new String(each.value(), StandardCharsets.UTF_8)));
    }

    /// Writes as another server does.
    protected void put(String key, ObjectNode value) {
        keys.put(key, JsonText.compact(value), revisionOf(key));
    }

    protected void remove(String key) {
        keys.delete(key, revisionOf(key), List.of());
    }

    private long revisionOf(String key) {
        return keys.read(key).entries().stream().mapToLong(KeySpace.Entry::modRevision).sum();
    }

    /// Writes the identity lease of a kube-apiserver.
    protected void startKubeApiserver() {
        createIn(
                leases,
                "kube-system",
                "{'metadata':{'name':'apiserver-a','labels':"
                        + "{'apiserver.kubernetes.io/identity':'kube-apiserver'}}}");
    }
}
