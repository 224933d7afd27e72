package io.leme.controllers.scheduler.model;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.placement.EffectiveRequests;
import io.leme.machinery.placement.HostPort;
import io.leme.machinery.placement.ResourceVector;
import java.util.List;
import java.util.Map;

/// The properties of a pod that affect the scheduling of other pods.
///
/// @param scoredRequests like `requests`, with a small default for containers that have none, so
///   that such pods do not all go to one node
/// @param claims the PersistentVolumeClaims that it mounts, also those of ephemeral volumes
public record PodFootprint(
        NamespacedName key,
        String uid,
        Map<String, String> labels,
        int priority,
        boolean terminating,
        ResourceVector requests,
        ResourceVector scoredRequests,
        List<HostPort> hostPorts,
        List<NamespacedName> claims,
        List<InlineDisk> disks,
        List<AffinityTerm> affinityTerms) {
    private static final ResourceVector SCORED_DEFAULTS =
            new ResourceVector(100, 200L * 1024 * 1024, 0, Map.of());

    public static PodFootprint of(KubeObject pod) {
        return new PodFootprint(
                pod.key(),
                pod.uid(),
                Map.copyOf(pod.meta().labels()),
                pod.spec().path("priority").asInt(),
                pod.isTerminating(),
                EffectiveRequests.of(pod),
                EffectiveRequests.of(pod, SCORED_DEFAULTS),
                HostPort.of(pod.spec()),
                pod.asPod()
                        .claimNames()
                        .map(name -> new NamespacedName(pod.namespace(), name))
                        .toList(),
                InlineDisk.of(pod.spec()),
                AffinityTerm.of(pod));
    }

    public boolean matches(LabelSelector selector) {
        return selector.matches(labels::get);
    }
}
