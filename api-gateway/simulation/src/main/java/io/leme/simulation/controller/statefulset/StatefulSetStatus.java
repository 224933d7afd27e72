package io.leme.simulation.controller.statefulset;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.simulation.controller.owner.Revisions;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/// Computes the status of a set.
final class StatefulSetStatus {
    private StatefulSetStatus() {}

    /// @param deleted the pods among `pods` that this sync has deleted
    static ObjectNode of(
            StatefulSet set,
            Revisions revisions,
            List<KubeObject> pods,
            Set<KubeObject> deleted,
            Instant now) {
        List<KubeObject> staying =
                pods.stream()
                        .filter(pod -> !pod.isTerminating() && !deleted.contains(pod))
                        .toList();
        String update = revisions.latest().name();
        long updated = countOfRevision(staying, update);
        long ready = pods.stream().filter(StatefulSet::isRunningAndReady).count();
        boolean complete =
                set.isRolling()
                        && LongStream.of(updated, ready, pods.size())
                                .allMatch(count -> count == set.replicas());
        String current = complete ? update : currentRevision(set, revisions).name();

        ObjectNode status = JsonNodeFactory.instance.objectNode();
        status.put("observedGeneration", set.object().generation()).put("replicas", pods.size());
        putUnlessZero(status, "readyReplicas", ready);
        putUnlessZero(status, "currentReplicas", countOfRevision(staying, current));
        putUnlessZero(status, "updatedReplicas", updated);
        status.put("currentRevision", current).put("updateRevision", update);
        status.put("collisionCount", revisions.collisionCount());
        if (set.object().status().has("conditions")) {
            status.set("conditions", set.object().status().get("conditions"));
        }
        return status.put(
                "availableReplicas",
                pods.stream().filter(pod -> set.isAvailable(pod, now)).count());
    }

    static KubeObject currentRevision(StatefulSet set, Revisions revisions) {
        return revisions.namedOrLatest(set.object().status().path("currentRevision").asText(""));
    }

    private static long countOfRevision(List<KubeObject> pods, String revision) {
        return pods.stream()
                .filter(pod -> revision.equals(pod.label(StatefulSet.REVISION_LABEL)))
                .count();
    }

    private static void putUnlessZero(ObjectNode status, String field, long count) {
        if (count != 0) {
            status.put(field, count);
        }
    }
}
