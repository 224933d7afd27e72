package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.view.ServiceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A service whose endpoints are the pods that it selects.
record SelectingService(KubeObject object) {
    private static final String HEADLESS = "service.kubernetes.io/headless";

    /// Empty if others write the endpoints of the service, or if it needs none.
    static Optional<SelectingService> of(KubeObject service) {
        return service.asService().selector().isEmpty()
                        || service.asService().is(ServiceType.EXTERNAL_NAME)
                ? Optional.empty()
                : Optional.of(new SelectingService(service));
    }

    /// Whether a pod can be a backend of any service.
    static boolean isBackend(KubeObject pod) {
        return !pod.status().path("podIPs").isEmpty() && !pod.asPod().isTerminal();
    }

    /// The address of a pod in a family, `IPv4` or `IPv6`.
    static Optional<String> addressOf(KubeObject pod, String family) {
        for (JsonNode entry : pod.status().path("podIPs")) {
            String address = entry.path("ip").asText("");
            if (familyOf(address).equals(family)) {
                return Optional.of(address);
            }
        }
        return Optional.empty();
    }

    static String familyOf(String address) {
        return address.contains(":") ? "IPv6" : "IPv4";
    }

    /// The primary one first.
    List<String> families() {
        List<String> all = TextList.of(object.spec().path("ipFamilies"));
        return all.isEmpty() ? List.of("IPv4") : all;
    }

    boolean publishesNotReady() {
        return object.spec().path("publishNotReadyAddresses").asBoolean();
    }

    List<BackendPort> portsOf(KubeObject pod) {
        List<BackendPort> ports = new ArrayList<>();
        for (JsonNode port : object.asService().ports()) {
            BackendPort.resolve(port, pod).ifPresent(ports::add);
        }
        return ports;
    }

    /// The labels that its Endpoints and slices inherit; the caller may add to them.
    ObjectNode inheritedLabels() {
        ObjectNode labels = JsonNodeFactory.instance.objectNode();
        object.meta().labels().forEach(labels::put);
        labels.remove(HEADLESS);
        return object.spec().path("clusterIP").asText("None").equals("None")
                ? labels.put(HEADLESS, "")
                : labels;
    }

    /// The fields that Endpoints and slices both have for a pod.
    ObjectNode describe(KubeObject pod) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        if (pod.spec().has("hostname")
                && pod.spec().path("subdomain").asText("").equals(object.name())) {
            entry.set("hostname", pod.spec().get("hostname"));
        }
        if (pod.asPod().isScheduled()) {
            entry.put("nodeName", pod.asPod().nodeName());
        }
        entry.putObject("targetRef")
                .put("kind", "Pod")
                .put("namespace", pod.namespace())
                .put("name", pod.name())
                .put("uid", pod.uid());
        return entry;
    }
}
