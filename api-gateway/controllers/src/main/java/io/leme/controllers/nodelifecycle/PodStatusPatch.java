package io.leme.controllers.nodelifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.PodPhase;
import java.time.Instant;

/// Changes to the status of a pod that is about to be deleted.
final class PodStatusPatch {
    private final KubeObject pod;
    private final ObjectNode status = JsonNodeFactory.instance.objectNode();

    PodStatusPatch(KubeObject pod) {
        this.pod = pod;
    }

    PodStatusPatch failed() {
        status.put("phase", PodPhase.FAILED.text()).put("observedGeneration", pod.generation());
        return this;
    }

    /// Adds the condition by which a Job's failure policy tells a disruption from a fault.
    PodStatusPatch disrupted(String reason, String message, Instant now) {
        String type = StatusEdits.DISRUPTION_TARGET;
        JsonNode before = pod.condition(type).json();
        if (!before.isMissingNode()) {
            status.putArray("conditions").add(before);
        }
        ObjectNode condition = Condition.of(type, true, reason, message);
        Condition.set(status, condition.put("observedGeneration", pod.generation()), now);
        return this;
    }

    /// Does nothing if the pod is gone.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException Conflict if the pod has changed since it
    ///   was read
    void send(ApiClient client) {
        ObjectNode patch = status.objectNode().set("status", status);
        ObjectMeta.of(patch).set("resourceVersion", pod.meta().resourceVersion());
        client.patchIfPresent(pod, "status", patch);
    }
}
