package io.leme.controllers.scheduler;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelRequirement;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the pods from which a pod is spread by default: those that its Services and its
/// ReplicaSet, StatefulSet or ReplicationController all select.
final class SiblingSelectors {
    private final Informer services;
    private final List<Informer> owners;

    SiblingSelectors(ControllerContext context) {
        this.services = context.informer(ApiKind.SERVICE);
        this.owners =
                context.informers(
                        ApiKind.REPLICA_SET, ApiKind.STATEFUL_SET, ApiKind.REPLICATION_CONTROLLER);
    }

    /// Empty if the pod has neither a Service nor such an owner.
    Optional<LabelSelector> of(KubeObject pod) {
        Set<LabelRequirement> all = new LinkedHashSet<>();
        Informer.ownerAmong(owners, pod)
                .ifPresent(owner -> all.addAll(owner.podSelector().requirements()));
        services.selecting(pod).forEach(each -> all.addAll(each.podSelector().requirements()));
        return all.isEmpty() ? Optional.empty() : Optional.of(new LabelSelector(List.copyOf(all)));
    }
}
