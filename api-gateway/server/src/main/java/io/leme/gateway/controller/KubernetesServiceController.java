package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.IpFamilyPolicy;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.view.ConditionStatus;
import io.leme.machinery.view.ServiceType;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maintains the service `kubernetes` in the namespace `default`, by which pods reach the gateway,
/// and its endpoints, as kube-apiserver does.
///
/// The service gets the first address of the range, which is published as a ServiceCIDR. A gateway
/// adds its own address to the endpoints when it starts and removes none: the address of a gateway
/// that has moved for good has to be removed by hand. All gateways of a store have to listen on the
/// same port, as in Kubernetes; a gateway that is the only endpoint can change it.
public final class KubernetesServiceController {
    private static final Logger LOG = LoggerFactory.getLogger(KubernetesServiceController.class);
    private static final String NAME = "kubernetes";
    private static final String NAMESPACE = "default";
    private static final int HTTPS = 443;
    private static final NamespacedName KEY = new NamespacedName(NAMESPACE, NAME);
    private static final GroupVersionResource SERVICES =
            new GroupVersionResource("", "v1", "services");
    private static final GroupVersionResource RANGES =
            new GroupVersionResource("networking.k8s.io", "v1", "servicecidrs");
    private static final GroupVersionResource ENDPOINTS =
            new GroupVersionResource("", "v1", "endpoints");
    private static final GroupVersionResource SLICES =
            new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");

    private final IdempotentCreator ensuring;
    private final ServiceNetwork services;
    private final Optional<String> reachable;
    private final int port;

    /// @param services network of the services' addresses
    /// @param reachable address by which nodes and pods reach this gateway; empty when it listens
    ///   on loopback only and is therefore no endpoint
    /// @param port of this gateway
    public KubernetesServiceController(
            ResourceCatalog catalog,
            ServiceNetwork services,
            Optional<String> reachable,
            int port) {
        this.services = services;
        this.ensuring = new IdempotentCreator(catalog);
        this.reachable = reachable;
        this.port = port;
    }

    /// Failures are only logged, because the gateway works without this service.
    public void publish() {
        attempt(this::publishRange);
        attempt(this::publishService);
        reachable.ifPresent(host -> attempt(() -> publishEndpoint(host)));
    }

    private static void attempt(Runnable step) {
        try {
            step.run();
        } catch (ApiException failure) {
            LOG.warn("Can't update the service kubernetes: {}", failure.status().message());
        }
    }

    /// Creates the range, and marks it as ready unless a controller has said something about it.
    private void publishRange() {
        ensuring.ensure(RANGES, "", range());
        Resource ranges = ensuring.resource(RANGES);
        var name = new NamespacedName("", NAME);
        ObjectNode stored = ranges.get(name, "").tree();
        if (!stored.at("/status/conditions").isEmpty()
                || !stored.path("spec").equals(range().path("spec"))) {
            return;
        }
        ObjectNode ready = range().without("spec");
        ready.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", ConditionStatus.TRUE.text())
                .put("message", "Kubernetes default Service CIDR is ready")
                .set("lastTransitionTime", stored.at("/metadata/creationTimestamp"));
        var options =
                new WriteOptions(
                        false, "kubernetes-service-cidr-controller", FieldValidation.WARN, true);
        var _ = ranges.apply(RequestContext.GATEWAY, name, "status", ready, options);
    }

    private ObjectNode range() {
        ObjectNode range =
                SystemObjectsBootstrap.object("networking.k8s.io/v1", "ServiceCIDR", NAME);
        range.putObject("spec").putArray("cidrs").add(services.ranges().getFirst().toString());
        return range;
    }

    private void publishService() {
        ensuring.ensure(SERVICES, NAMESPACE, service());
        change(
                SERVICES,
                service -> {
                    if (service.at("/spec/ports/0") instanceof ObjectNode https) {
                        https.put("targetPort", port);
                    }
                });
    }

    private void publishEndpoint(String host) {
        ensuring.ensure(ENDPOINTS, NAMESPACE, endpoints(host));
        ensuring.ensure(SLICES, NAMESPACE, slice(host));
        change(ENDPOINTS, endpoints -> addToEndpoints(endpoints, host));
        change(SLICES, slice -> addToSlice(slice, host));
    }

    private ObjectNode service() {
        ObjectNode service = SystemObjectsBootstrap.object("v1", "Service", NAME);
        service.withObject("/metadata/labels")
                .put("component", "apiserver")
                .put("provider", "kubernetes");
        ObjectNode spec = service.putObject("spec");
        spec.put("type", ServiceType.CLUSTER_IP.text())
                .put("clusterIP", services.first().toString())
                .put("ipFamilyPolicy", IpFamilyPolicy.SINGLE_STACK.text())
                .put("sessionAffinity", "None");
        spec.putArray("ports")
                .addObject()
                .put("name", "https")
                .put("protocol", "TCP")
                .put("port", HTTPS)
                .put("targetPort", port);
        return service;
    }

    private ObjectNode endpoints(String host) {
        ObjectNode endpoints = SystemObjectsBootstrap.object("v1", "Endpoints", NAME);
        endpoints
                .withObject("/metadata/labels")
                .put("endpointslice.kubernetes.io/skip-mirror", "true");
        ObjectNode subset = endpoints.putArray("subsets").addObject();
        subset.putArray("addresses").addObject().put("ip", host);
        addPort(subset.putArray("ports"));
        return endpoints;
    }

    private ObjectNode slice(String host) {
        ObjectNode slice =
                SystemObjectsBootstrap.object("discovery.k8s.io/v1", "EndpointSlice", NAME);
        slice.withObject("/metadata/labels").put("kubernetes.io/service-name", NAME);
        slice.put("addressType", host.contains(":") ? "IPv6" : "IPv4");
        addPort(slice.putArray("ports"));
        addEndpoint(slice.putArray("endpoints"), host);
        return slice;
    }

    private void addPort(ArrayNode ports) {
        ports.addObject().put("name", "https").put("port", port).put("protocol", "TCP");
    }

    private static void addEndpoint(ArrayNode endpoints, String host) {
        ObjectNode endpoint = endpoints.addObject();
        endpoint.putArray("addresses").add(host);
        endpoint.putObject("conditions").put("ready", true);
    }

    private void addToEndpoints(ObjectNode endpoints, String host) {
        List<String> known = endpoints.findValuesAsText("ip");
        JsonNode first = endpoints.path("subsets").path(0);
        if (known.equals(List.of(host)) && first instanceof ObjectNode subset) {
            addPort(subset.putArray("ports"));
        } else if (known.contains(host)) {
            return;
        } else if (first instanceof ObjectNode subset) {
            subset.withArrayProperty("addresses").addObject().put("ip", host);
        } else {
            endpoints.set("subsets", endpoints(host).get("subsets"));
        }
    }

    private void addToSlice(ObjectNode slice, String host) {
        JsonNode endpoints = slice.path("endpoints");
        boolean known =
                endpoints
                        .valueStream()
                        .anyMatch(each -> each.at("/addresses/0").asText("").equals(host));
        if (!known) {
            addEndpoint(slice.withArrayProperty("endpoints"), host);
        } else if (endpoints.size() == 1) {
            addPort(slice.putArray("ports"));
        }
    }

    private void change(GroupVersionResource kind, Consumer<ObjectNode> change) {
        ObjectPatch patch =
                current -> {
                    ObjectNode changed = current.deepCopy();
                    change.accept(changed);
                    return changed;
                };
        ensuring.resource(kind).patch(RequestContext.GATEWAY, KEY, "", patch, WriteOptions.DEFAULT);
    }
}
