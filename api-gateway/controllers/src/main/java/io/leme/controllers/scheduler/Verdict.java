package io.leme.controllers.scheduler;

import io.leme.controllers.scheduler.device.DevicePlan;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.volume.VolumePlan;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The result of one attempt to schedule a pod.
sealed interface Verdict {
    record Fits(VolumePlan volumes, Optional<DevicePlan> devices) implements Verdict {}

    /// A resource claim of the pod is not there yet. As in kube-scheduler, that is not reported.
    record AwaitsClaim() implements Verdict {}

    /// @param keepsNomination whether the room that is being made for the pod stays reserved
    record FitsNowhere(String message, Set<Obstacle> obstacles, boolean keepsNomination)
            implements Verdict {}

    /// The pod will fit the node once the victims are gone.
    record Preempts(
            String message, Set<Obstacle> obstacles, NodeInfo node, List<KubeObject> victims)
            implements Verdict {}
}
