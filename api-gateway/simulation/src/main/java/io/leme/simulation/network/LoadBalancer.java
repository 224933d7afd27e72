package io.leme.simulation.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.view.ServiceType;
import java.nio.ByteBuffer;
import java.util.Optional;

/// A Service whose load balancer the simulation provides.
///
/// Its addresses follow from the Service alone. So they are the same after a restart, and can be
/// told from those that others have written.
record LoadBalancer(KubeObject service) {
    /// The address of all load balancers where the loopback interface has no other, as on macOS.
    static final String SHARED_LOOPBACK = "127.0.0.1";

    private static final String PROXY_MODE = "Proxy";

    /// Empty for a Service of another type, with a `loadBalancerClass`, or with another's address.
    static Optional<LoadBalancer> of(KubeObject service) {
        return service.asService().is(ServiceType.LOAD_BALANCER)
                        && !service.spec().has("loadBalancerClass")
                ? Optional.of(new LoadBalancer(service)).filter(each -> !each.hasForeignStatus())
                : Optional.empty();
    }

    private boolean hasForeignStatus() {
        JsonNode all = service.status().at("/loadBalancer/ingress");
        boolean own =
                all.size() == 1
                        && (address().equals(unroutedAddress())
                                || address().equals(loopbackAddress())
                                || (address().equals(SHARED_LOOPBACK) && isProxied()));
        return !all.isEmpty() && !own;
    }

    private boolean isProxied() {
        return entry().path("ipMode").asText("").equals(PROXY_MODE) && entry().has("ports");
    }

    private JsonNode entry() {
        return service.status().at("/loadBalancer/ingress/0");
    }

    /// The address in the status; empty if there is none yet.
    String address() {
        return entry().path("ip").asText("");
    }

    /// The ports in the status, ordered like `spec.ports`. Only the proxy writes them.
    JsonNode ports() {
        return entry().path("ports");
    }

    /// The end of the cluster IP in 241.0.0.0/8, which is reserved, and so leads to no real host.
    String unroutedAddress() {
        byte[] bytes =
                IpAddress.parse(service.asService().clusterIp())
                        .map(parsed -> parsed.address().getAddress())
                        .orElse(new byte[Integer.BYTES]);
        int end = ByteBuffer.wrap(bytes).getInt(bytes.length - Integer.BYTES);
        return "241." + (end >> 16 & 0xFF) + "." + (end >> 8 & 0xFF) + "." + (end & 0xFF);
    }

    /// One of eight million addresses from 127.128.0.1 on. It depends on the uid, because clusters
    /// on one machine have the same cluster IPs.
    String loopbackAddress() {
        int hash = service.uid().hashCode();
        return "127."
                + (128 + (hash >> 16 & 0x7F))
                + "."
                + (hash >> 8 & 0xFF)
                + "."
                + Math.clamp(hash & 0xFF, 1, 254);
    }

    /// Makes `address` the only one in a status.
    ///
    /// @return its entry
    static ObjectNode setAddress(ObjectNode status, String address) {
        return status.putObject("loadBalancer")
                .putArray("ingress")
                .addObject()
                .put("ip", address)
                .put("ipMode", PROXY_MODE);
    }
}
