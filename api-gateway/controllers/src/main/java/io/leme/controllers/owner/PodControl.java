package io.leme.controllers.owner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.EventRecorder;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;

/// Creates and deletes the pods of a workload, and records the events for it.
public record PodControl(ApiClient client, EventRecorder events) {

    /// A new pod from a pod template, with a generated name and the owner as its controller.
    public static ObjectNode podFrom(KubeObject owner, JsonNode template) {
        ObjectNode pod =
                ApiKind.POD.newObject(
                        owner.namespace(), "", template, "labels", "annotations", "finalizers");
        ObjectMeta.of(pod).set("generateName", owner.name() + "-");
        return owner.reference().control(pod);
    }

    /// @throws ApiException if the pod is refused
    public KubeObject create(KubeObject owner, ObjectNode pod) {
        try {
            KubeObject created = client.create(ApiKind.POD, pod);
            events.normal(owner, "SuccessfulCreate", "Created pod: " + created.name());
            return created;
        } catch (ApiException refused) {
            if (!isNamespaceTerminating(refused)) {
                events.warning(owner, "FailedCreate", "Error creating: " + refused.getMessage());
            }
            throw refused;
        }
    }

    /// @throws ApiException if the deletion is refused
    public void delete(KubeObject owner, KubeObject pod) {
        try {
            if (client.delete(pod)) {
                events.normal(owner, "SuccessfulDelete", "Deleted pod: " + pod.name());
            }
        } catch (ApiException refused) {
            events.warning(owner, "FailedDelete", "Error deleting: " + refused.getMessage());
            throw refused;
        }
    }

    /// Whether a creation was refused because its namespace is being deleted.
    public static boolean isNamespaceTerminating(ApiException refused) {
        return refused.is(StatusReason.FORBIDDEN)
                && refused.status().message().endsWith("because it is being terminated");
    }
}
