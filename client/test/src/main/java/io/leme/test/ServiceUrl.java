package io.leme.test;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Asks the proxy of the simulated cluster to listen for the port of a Service.
final class ServiceUrl {
    private static final String ANNOTATION = "simulation.leme.io/listen";
    private static final String CONDITION = "simulation.leme.io/Listening";
    private static final String SIMULATED_NODES =
            "/api/v1/nodes?limit=1&labelSelector=simulation.leme.io/node=true";

    private final KubernetesRequests requests;
    private final String name;
    private final String path;
    private final int port;

    /// @param service `NAME` or `NAMESPACE/NAME`
    ServiceUrl(KubernetesRequests requests, String namespace, String service, int port) {
        this.requests = requests;
        this.name = service.contains("/") ? service : namespace + "/" + service;
        this.path = "/api/v1/namespaces/" + name.replace("/", "/services/");
        this.port = port;
    }

    String await() {
        if (requests.get(SIMULATED_NODES).items("items").isEmpty()) {
            throw new IllegalStateException(
                    "a Service answers only with simulated nodes, as with @EnableLeme(nodes = 1)");
        }
        KubernetesRequests.await("there is no Service " + name, () -> requests.find(path));
        return KubernetesRequests.await(
                "no simulated pod is ready behind the port " + port + " of the Service " + name,
                this::find);
    }

    private Optional<String> find() {
        Json service = requests.get(path);
        if (service.items("spec", "ports").stream().noneMatch(this::isWanted)) {
            throw new IllegalStateException("the Service " + name + " has no TCP port " + port);
        }
        if (!service.text("metadata", "annotations", ANNOTATION).equals("true")) {
            requests.patch(
                    path, Map.of("metadata", Map.of("annotations", Map.of(ANNOTATION, "true"))));
            return Optional.empty();
        }
        // The entry of a port without endpoints has a remark after its address.
        Pattern entry = Pattern.compile("(?:^|, )" + port + " at ([0-9.:]+)(?:,|$)");
        return service.items("status", "conditions").stream()
                .filter(condition -> condition.text("type").equals(CONDITION))
                .map(condition -> entry.matcher(condition.text("message")))
                .filter(Matcher::find)
                .map(found -> "http://" + found.group(1))
                .findFirst();
    }

    private boolean isWanted(Json spec) {
        return spec.text("port").equals(Integer.toString(port))
                && spec.text("protocol").equals("TCP");
    }
}
