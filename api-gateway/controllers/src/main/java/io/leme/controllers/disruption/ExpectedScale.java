package io.leme.controllers.disruption;

import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.apiclient.OwnerReference;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds how many pods the workloads of some pods ask for together. Built-in workloads are read
/// from informers, all others through their scale subresource.
record ExpectedScale(List<Informer> workloads, ApiClient client) {

    /// Pods without a controller add nothing.
    ///
    /// @throws ApiException if the replicas of a controller can't be read
    int of(List<KubeObject> pods) {
        Set<OwnerReference> seen = new HashSet<>();
        Map<String, Integer> replicasByUid = new HashMap<>();
        for (KubeObject pod : pods) {
            if (pod.controller().isPresent() && seen.add(pod.controller().get())) {
                KubeObject workload =
                        cachedControllerOf(pod)
                                .map(this::deploymentOrItself)
                                .orElseGet(() -> scaleOfControllerOf(pod));
                replicasByUid.put(workload.uid(), workload.spec().path("replicas").asInt());
            }
        }
        return Math.clamp(
                replicasByUid.values().stream().mapToLong(Integer::longValue).sum(),
                0,
                Integer.MAX_VALUE);
    }

    /// A Deployment counts instead of its ReplicaSets, because their replicas include the surge of
    /// a rollout.
    private KubeObject deploymentOrItself(KubeObject workload) {
        return cachedControllerOf(workload)
                .filter(owner -> owner.kind().equals(ApiKind.DEPLOYMENT))
                .orElse(workload);
    }

    private Optional<KubeObject> cachedControllerOf(KubeObject object) {
        return Informer.ownerAmong(workloads, object).filter(object::isControlledBy);
    }

    /// A Scale has the uid and the field `spec.replicas` of its workload.
    private KubeObject scaleOfControllerOf(KubeObject pod) {
        OwnerReference owner = pod.controller().orElseThrow();
        ApiKind kind =
                client.discover(owner.apiVersion(), owner.kind())
                        .orElseThrow(() ->
                                notFound(
                                        "no matches for kind \"%s\" in version \"%s\""
                                                .formatted(owner.kind(), owner.apiVersion())));
        var name = new NamespacedName(pod.namespace(), owner.name());
        try {
            var scale = new KubeObject(kind, client.send(new ApiRequest.Get(kind, name, "scale")));
            if (pod.isControlledBy(scale)) {
                return scale;
            }
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            if (!failure.status().details().name().equals(owner.name())) {
                throw notFound(
                        new GroupResource(kind.group(), kind.resource())
                                + " does not implement the scale subresource");
            }
        }
        throw notFound("found no controllers for pod \"" + pod.name() + "\"");
    }

    private static ApiException notFound(String message) {
        return ApiErrors.of(StatusReason.NOT_FOUND, message);
    }
}
