package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.connect.ProxyRequest.ProxyName;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.http.session.PortServer;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Finds the target of a proxy request as kube-apiserver does, and passes the request on.
record Proxies(ObjectTargets targets, Backends backends) {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    /// An address of a service with one of its ports.
    private record Endpoint(JsonNode address, int port) {}

    Reply pass(RequestInfo.OfResource info, ProxyRequest request) {
        var name = new NamespacedName(info.namespace(), request.name().name());
        return switch (info.resource()) {
            case "nodes" -> {
                Kubelet kubelet = targets.kubelet(name.name());
                yield request.redirectToRoot().orElseGet(() -> kubelet.proxy(request));
            }
            case "pods" -> {
                ObjectNode pod = targets.get("pods", name);
                String address = pod.at("/status/podIP").asText("");
                yield toPod(request, pod, address, podPort(pod, request.name()));
            }
            default -> toService(request, name, info.name());
        };
    }

    private static int podPort(ObjectNode pod, ProxyName name) {
        if (!name.port().isEmpty()) {
            return PortServer.port(name.port());
        }
        return pod.at("/spec/containers")
                .valueStream()
                .flatMap(container -> container.path("ports").valueStream())
                .map(port -> port.path("containerPort").asInt())
                .findFirst()
                .orElse(name.secure() ? HTTPS_PORT : HTTP_PORT);
    }

    private Reply toPod(ProxyRequest request, ObjectNode pod, String address, int port) {
        if (IpAddress.parse(address).isEmpty()) {
            throw Backends.addressNotAllowed();
        }
        Optional<SimulatedKubelet> simulated = targets.simulatedKubeletOf(pod);
        Optional<InetSocketAddress> program =
                simulated.flatMap(each -> each.containers().program(pod, port));
        if (simulated.isPresent() && program.isEmpty()) {
            return request.redirectToRoot()
                    .orElseGet(() -> simulated.get().proxy(request, pod, port));
        }
        InetSocketAddress target = program.orElseGet(() -> backends.proxyTarget(address, port));
        boolean secure = request.name().secure();
        return request.redirectToRoot()
                .orElseGet(
                        () -> request.send(target, () -> backends.toProxyTarget(target, secure)));
    }

    /// Uses only addresses of pods in the service's namespace, because anyone who may write its
    /// endpoints could reach other hosts otherwise.
    private Reply toService(ProxyRequest request, NamespacedName service, String asWritten) {
        List<Endpoint> endpoints = endpoints(service, portName(service, request.name().port()));
        Collections.shuffle(endpoints, ThreadLocalRandom.current());
        for (Endpoint each : endpoints) {
            Optional<ObjectNode> pod = podAt(each.address(), service.namespace());
            if (pod.isPresent()) {
                return toPod(request, pod.get(), each.address().path("ip").asText(), each.port());
            }
        }
        throw ApiErrors.serviceUnavailable(
                "no endpoints available for service " + GoText.quoted(asWritten));
    }

    private String portName(NamespacedName service, String port) {
        if (!port.matches("[0-9]+")) {
            return port;
        }
        return targets.get("services", service)
                .at("/spec/ports")
                .valueStream()
                .filter(each -> each.path("port").asText().equals(port))
                .map(each -> each.path("name").asText(""))
                .findFirst()
                .orElseThrow(() ->
                        ApiErrors.serviceUnavailable(
                                "no service port %s found for service %s"
                                        .formatted(port, GoText.quoted(service.name()))));
    }

    private List<Endpoint> endpoints(NamespacedName service, String portName) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (JsonNode subset : targets.get("endpoints", service).path("subsets")) {
            for (JsonNode port : subset.path("ports")) {
                if (port.path("name").asText("").equals(portName)) {
                    int number = port.path("port").asInt();
                    subset.path("addresses")
                            .forEach(address -> endpoints.add(new Endpoint(address, number)));
                }
            }
        }
        return endpoints;
    }

    private Optional<ObjectNode> podAt(JsonNode address, String namespace) {
        String name = address.at("/targetRef/name").asText("");
        if (name.isEmpty() || !address.at("/targetRef/namespace").asText("").equals(namespace)) {
            return Optional.empty();
        }
        return targets.find("pods", new NamespacedName(namespace, name))
                .filter(pod ->
                        pod.at("/status/podIPs")
                                .valueStream()
                                .anyMatch(each -> each.path("ip").equals(address.path("ip"))));
    }
}
