package io.leme.simulation.controller.replicaset;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;

/// The spec of a ReplicaSet or ReplicationController.
///
/// @param templateLabels matches the pods that have all labels of the template
record ReplicaSpec(
        int replicas, int minReadySeconds, LabelSelector selector, LabelSelector templateLabels) {
    static ReplicaSpec of(KubeObject set) {
        return new ReplicaSpec(
                set.spec().path("replicas").asInt(),
                set.spec().path("minReadySeconds").asInt(),
                set.podSelector(),
                LabelSelector.ofLabels(
                        set.spec().path("template").path("metadata").path("labels")));
    }
}
