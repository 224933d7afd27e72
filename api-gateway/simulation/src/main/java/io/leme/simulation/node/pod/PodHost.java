package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Optional;

/// The state of the node and the cluster that one pod depends on. Each value is computed only when
/// it is needed.
public interface PodHost {
    String hostIp();

    /// An address that no other pod has.
    String newPodIp();

    /// From when the containers of the pod may start.
    Instant startsAt();

    /// When the deletion of the pod was requested; only for a pod that is being deleted.
    Instant deletedAt();

    /// Why the volumes of the pod can't be mounted; empty if they can.
    Optional<String> mountFailure();

    /// Why the environment, mounts or user of a container can't be set up; empty if they can.
    Optional<String> environmentFailure(JsonNode container);

    /// Why the node evicts the pod; empty if it does not.
    Optional<String> eviction();

    /// Why the node has no room for the resources in the spec; empty if it has.
    Optional<Refusal> resizeRefusal();

    /// How many pods of the same Job and completion index had failed when this was first asked.
    long failedPredecessors();

    /// The reason and the message with which a node refuses something.
    record Refusal(String reason, String message) {}
}
