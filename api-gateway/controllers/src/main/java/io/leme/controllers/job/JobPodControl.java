package io.leme.controllers.job;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.owner.Ownership;
import io.leme.controllers.owner.PodControl;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.ObjectMeta;
import java.util.List;

/// Adopts and deletes the pods of Jobs, and sets and removes their tracking finalizer.
record JobPodControl(ApiClient client, PodControl control, Informer pods) {

    /// The pods of a job. Those that it adopts are tracked from now on.
    List<KubeObject> claim(KubeObject job) {
        return new Ownership(client, pods, List.of(JobPod.FINALIZER)).claim(job);
    }

    void delete(KubeObject job, JobPod pod) {
        control.delete(job, pod.object());
    }

    /// Deletes a pod without counting it as failed.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException Conflict if it has changed, because it
    ///   may have finished
    void deleteUncounted(KubeObject job, JobPod pod) {
        if (pod.isTracked()) {
            releaseUnchanged(client, pod.object());
        }
        delete(job, pod);
    }

    /// Removes the finalizer.
    void release(JobPod pod) {
        client.patchIfPresent(pod.object(), "", removal());
    }

    /// Removes the finalizer.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException Conflict if the pod has changed since it
    ///   was read
    static void releaseUnchanged(ApiClient client, KubeObject pod) {
        ObjectNode patch = removal();
        ObjectMeta.of(patch).set("resourceVersion", pod.meta().resourceVersion());
        client.patchIfPresent(pod, "", patch);
    }

    private static ObjectNode removal() {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .putArray("$deleteFromPrimitiveList/finalizers")
                .add(JobPod.FINALIZER);
        return patch;
    }
}
