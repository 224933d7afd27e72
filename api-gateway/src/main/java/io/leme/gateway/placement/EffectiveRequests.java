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

    public static ResourceVector of(KubeObject pod) {
        return of(pod, ResourceVector.NONE);
    }

    /// @param defaults the CPU and memory to count for each container that does not name them
    public static ResourceVector of(KubeObject pod, ResourceVector defaults) {
        ResourceVector running = ResourceVector.NONE;
        ResourceVector peak = ResourceVector.NONE;
        for (JsonNode container : pod.spec().path("initContainers")) {
            ResourceVector total =
                    running.plus(ofContainer(pod, container, "initContainerStatuses", defaults));
            peak = peak.max(total);
            // A sidecar keeps running beside all containers that start after it.
            running = container.path("restartPolicy").asText().equals("Always") ? total : running;
        }
        for (JsonNode container : pod.spec().path("containers")) {
            running = running.plus(ofContainer(pod, container, "containerStatuses", defaults));
        }
        peak = peak.max(running);
        ResourceVector podLevel = requests(pod, pod.spec(), pod.status());
        for (Map.Entry<String, JsonNode> named : requestsIn(pod.spec()).properties()) {
            peak = peak.with(named.getKey(), podLevel.get(named.getKey()));
        }
        return peak.plus(ResourceVector.of(pod.spec().path("overhead")));
    }

    private static ResourceVector ofContainer(
            KubeObject pod, JsonNode container, String statuses, ResourceVector defaults) {
        JsonNode status = MissingNode.getInstance();
        for (JsonNode each : pod.status().path(statuses)) {
            status = each.path("name").equals(container.path("name")) ? each : status;
        }
        ResourceVector requests = requests(pod, container, status);
        for (String resource : List.of(ResourceVector.CPU, ResourceVector.MEMORY)) {
            if (requests.get(resource) == 0 && !requestsIn(container).has(resource)) {
                requests = requests.with(resource, defaults.get(resource));
            }
        }
        return requests;
    }

    private static ResourceVector requests(KubeObject pod, JsonNode spec, JsonNode status) {
        ResourceVector desired = ResourceVector.of(requestsIn(spec));
        if (!status.has("resources")) {
            return desired;
        }
        ResourceVector held =
                ResourceVector.of(requestsIn(status))
                        .max(ResourceVector.of(status.path("allocatedResources")));
        JsonNode resize = Conditions.find(pod.status(), "PodResizePending");
        return resize.path("reason").asText().equals("Infeasible") ? held : held.max(desired);
    }

    private static JsonNode requestsIn(JsonNode holder) {
        return holder.path("resources").path("requests");
    }
}
