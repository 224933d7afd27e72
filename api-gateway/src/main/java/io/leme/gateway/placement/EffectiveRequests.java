package io.leme.gateway.placement;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.gateway.apiclient.Conditions;
import io.leme.gateway.apiclient.KubeObject;
import java.util.List;
import java.util.Map;

/// Computes what a pod takes of a node: the most that its containers request at any one time, or
/// the requests of the pod as a whole where it has them, plus its overhead.
///
/// While a container is being resized, the larger of its old and new requests counts.
public final class EffectiveRequests {
    private EffectiveRequests() {}

    public static ResourceList of(KubeObject pod) {
        return of(pod, ResourceList.NONE);
    }

    /// @param defaults the CPU and memory to count for each container that does not name them
    public static ResourceList of(KubeObject pod, ResourceList defaults) {
        ResourceList running = ResourceList.NONE;
        ResourceList peak = ResourceList.NONE;
        for (JsonNode container : pod.spec().path("initContainers")) {
            ResourceList total =
                    running.plus(ofContainer(pod, container, "initContainerStatuses", defaults));
            peak = peak.max(total);
            // A sidecar keeps running beside all containers that start after it.
            running = container.path("restartPolicy").asText().equals("Always") ? total : running;
        }
        for (JsonNode container : pod.spec().path("containers")) {
            running = running.plus(ofContainer(pod, container, "containerStatuses", defaults));
        }
        peak = peak.max(running);
        ResourceList podLevel = requests(pod, pod.spec(), pod.status());
        for (Map.Entry<String, JsonNode> named : requestsIn(pod.spec()).properties()) {
            peak = peak.with(named.getKey(), podLevel.get(named.getKey()));
        }
        return peak.plus(ResourceList.of(pod.spec().path("overhead")));
    }

    private static ResourceList ofContainer(
            KubeObject pod, JsonNode container, String statuses, ResourceList defaults) {
        JsonNode status = MissingNode.getInstance();
        for (JsonNode each : pod.status().path(statuses)) {
            status = each.path("name").equals(container.path("name")) ? each : status;
        }
        ResourceList requests = requests(pod, container, status);
        for (String resource : List.of(ResourceList.CPU, ResourceList.MEMORY)) {
            if (requests.get(resource) == 0 && !requestsIn(container).has(resource)) {
                requests = requests.with(resource, defaults.get(resource));
            }
        }
        return requests;
    }

    private static ResourceList requests(KubeObject pod, JsonNode spec, JsonNode status) {
        ResourceList desired = ResourceList.of(requestsIn(spec));
        if (!status.has("resources")) {
            return desired;
        }
        ResourceList held =
                ResourceList.of(requestsIn(status))
                        .max(ResourceList.of(status.path("allocatedResources")));
        JsonNode resize = Conditions.find(pod.status(), "PodResizePending");
        return resize.path("reason").asText().equals("Infeasible") ? held : held.max(desired);
    }

    private static JsonNode requestsIn(JsonNode holder) {
        return holder.path("resources").path("requests");
    }
}
