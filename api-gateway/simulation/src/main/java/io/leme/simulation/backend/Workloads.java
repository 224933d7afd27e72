package io.leme.simulation.backend;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.simulation.informer.ControllerContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the workloads whose annotations hold for their pods.
record Workloads(ControllerContext context) {
    static final List<ApiKind> KINDS =
            List.of(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET, ApiKind.DAEMON_SET);

    /// The pod, and then its Deployment, StatefulSet or DaemonSet if it has one.
    Stream<KubeObject> podAndWorkload(KubeObject pod) {
        KubeObject controlled = controller(pod, ApiKind.REPLICA_SET).orElse(pod);
        return Stream.concat(
                Stream.of(pod),
                KINDS.stream().flatMap(kind -> controller(controlled, kind).stream()));
    }

    private Optional<KubeObject> controller(KubeObject object, ApiKind kind) {
        return object.controller()
                .filter(owner -> owner.is(kind))
                .flatMap(owner -> context.informer(kind).get(object.namespace(), owner.name()))
                .filter(object::isControlledBy);
    }
}
