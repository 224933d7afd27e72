package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Optional;

/// The scale subresource of an autoscaler's target.
record ScaleTarget(ApiKind kind, NamespacedName name, ObjectNode scale) {
    /// @throws ApiException if the target or its scale subresource does not exist
    static ScaleTarget read(ApiClient client, KubeObject autoscaler) {
        JsonNode reference = autoscaler.spec().path("scaleTargetRef");
        ApiKind kind = kindOf(client, reference);
        var name = new NamespacedName(autoscaler.namespace(), reference.path("name").asText());
        return new ScaleTarget(kind, name, client.send(new ApiRequest.Get(kind, name, "scale")));
    }

    int replicas() {
        return scale.at("/spec/replicas").asInt();
    }

    /// The pods that the target has, by its status.
    int observedReplicas() {
        return scale.at("/status/replicas").asInt();
    }

    String selectorText() {
        return scale.at("/status/selector").asText();
    }

    /// Empty if the target reports none, or an invalid one.
    Optional<LabelSelector> selector() {
        try {
            return Optional.of(LabelSelector.parse(selectorText()))
                    .filter(each -> !each.isEverything());
        } catch (ApiException _) {
            return Optional.empty();
        }
    }

    /// Whether the target has exactly the pods that it asks for, and all are ready.
    boolean isSettled(List<KubeObject> pods) {
        List<KubeObject> active = pods.stream().filter(each -> each.asPod().isActive()).toList();
        return active.size() == replicas()
                && active.stream().allMatch(each -> each.asPod().isReady());
    }

    /// @throws ApiException Conflict if the target has changed since it was read
    void resize(ApiClient client, int replicas) {
        ObjectNode changed = scale.deepCopy();
        changed.withObjectProperty("spec").put("replicas", replicas);
        client.send(new ApiRequest.Update(kind, name, "scale", changed));
    }

    /// The kind to which an autoscaler refers. Only the group of the reference must be served, as
    /// in Kubernetes: for a version that is not, `v1` is tried.
    ///
    /// @throws ApiException NotFound if there is no such kind
    static ApiKind kindOf(ApiClient client, JsonNode reference) {
        String kind = reference.path("kind").asText();
        String apiVersion = reference.path("apiVersion").asText();
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        String unknown = "no matches for kind \"" + kind + "\" in group \"" + group + "\"";
        return client.discover(apiVersion, kind)
                .or(() -> client.discover(group.isEmpty() ? "v1" : group + "/v1", kind))
                .orElseThrow(() -> ApiErrors.of(StatusReason.NOT_FOUND, unknown));
    }
}
