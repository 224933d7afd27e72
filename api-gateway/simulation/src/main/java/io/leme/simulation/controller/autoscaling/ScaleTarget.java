package io.leme.simulation.controller.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Optional;

/// The scale subresource of an autoscaler's target.
record ScaleTarget(ApiKind kind, NamespacedName name, ObjectNode scale) {
    /// @throws ApiException if the target or its scale subresource does not exist
    static ScaleTarget read(ApiClient client, KubeObject autoscaler) {
        JsonNode reference = autoscaler.spec().path("scaleTargetRef");
        ApiKind kind = ReferencedKinds.of(client, reference);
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
}
