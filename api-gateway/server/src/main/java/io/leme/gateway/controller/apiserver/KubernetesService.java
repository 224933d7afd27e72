package io.leme.gateway.controller.apiserver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.IpFamilyPolicy;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.view.ServiceType;

/// Maintains the service `kubernetes` in the namespace `default`, by which pods reach the API
/// servers. It has the first address of the first network.
public final class KubernetesService {
    private static final int HTTPS = 443;

    private final SystemObject object;
    private final ServiceNetwork network;
    private final int port;
    private final int nodePort;

    /// @param port of this gateway
    /// @param nodePort of the service; 0 for none
    public KubernetesService(
            ResourceCatalog catalog, ServiceNetwork network, int port, int nodePort) {
        this.object =
                SystemObject.of(catalog, "", "services", SystemObject.KUBERNETES).orElseThrow();
        this.network = network;
        this.port = port;
        this.nodePort = nodePort;
    }

    /// Creates the service if it does not exist.
    public void ensure() {
        var _ = object.ensure(this::fill);
    }

    /// Gives the service the configured ports. Done once, so that servers that differ don't fight.
    ///
    /// @param alone whether no other API server is known, whose port would stay the target
    public void configure(boolean alone) {
        var _ =
                object.maintain(service -> {
                    if (!service.has("spec")) {
                        fill(service);
                    }
                    if (service.at("/spec/ports/0") instanceof ObjectNode https) {
                        setNodePort(service, https);
                        if (alone) {
                            https.put("targetPort", port);
                        }
                    }
                });
    }

    private void fill(ObjectNode service) {
        service.withObject("/metadata/labels")
                .put("component", "apiserver")
                .put("provider", "kubernetes");
        ObjectNode https =
                service.putObject("spec")
                        .put("type", ServiceType.CLUSTER_IP.text())
                        .put("clusterIP", network.first().toString())
                        .put("ipFamilyPolicy", IpFamilyPolicy.SINGLE_STACK.text())
                        .put("sessionAffinity", "None")
                        .putArray("ports")
                        .addObject()
                        .put("name", "https")
                        .put("protocol", "TCP")
                        .put("port", HTTPS)
                        .put("targetPort", port);
        setNodePort(service, https);
    }

    private void setNodePort(ObjectNode service, ObjectNode https) {
        if (nodePort != 0) {
            service.withObjectProperty("spec").put("type", ServiceType.NODE_PORT.text());
            https.put("nodePort", nodePort);
        }
    }
}
