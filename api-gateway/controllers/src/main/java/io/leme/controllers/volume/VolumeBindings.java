package io.leme.controllers.volume;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.VolumePhase;
import java.util.List;
import java.util.stream.Stream;

/// The indexes by which volumes, claims and pods find each other, and the writes that the volume
/// controllers share.
final class VolumeBindings {
    static final String ACCOUNT = "persistent-volume-binder";
    static final String EVENT_SOURCE = "persistentvolume-controller";

    /// Volumes by `NAMESPACE/NAME` of the claim that they refer to.
    static final ObjectIndex VOLUMES_BY_CLAIM =
            new ObjectIndex(volume ->
                    volume.asVolume().claim().map(NamespacedName::path).stream().toList());

    /// Claims by the name of the volume that they refer to.
    static final ObjectIndex CLAIMS_BY_VOLUME =
            new ObjectIndex(claim -> List.of(claim.asClaim().volumeName()));

    /// Pods by `NAMESPACE/NAME` of the claims that they use.
    static final ObjectIndex PODS_BY_CLAIM =
            new ObjectIndex(pod ->
                    pod.asPod().claimNames().map(name -> pod.namespace() + "/" + name).toList());

    private VolumeBindings() {}

    /// Whether a pod has ended, or is deleted and has no container that may run.
    static boolean isDoneWithVolumes(KubeObject pod) {
        return pod.asPod().isTerminal()
                || (pod.isTerminating()
                        && Stream.concat(
                                        pod.asPod().containerStatuses(),
                                        pod.status()
                                                .path("ephemeralContainerStatuses")
                                                .valueStream())
                                .map(container -> container.path("state"))
                                .allMatch(
                                        state -> state.has("terminated") || state.has("waiting")));
    }

    /// Sets the phase of a volume, unless it has it.
    ///
    /// @param message empty for none
    static KubeObject setPhase(
            ApiClient client, KubeObject volume, VolumePhase phase, String message) {
        if (volume.asVolume().is(phase)) {
            return volume;
        }
        ObjectNode status = JsonNodeFactory.instance.objectNode().put("phase", phase.text());
        return client.updateStatus(
                volume, message.isEmpty() ? status : status.put("message", message));
    }
}
