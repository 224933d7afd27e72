package io.leme.simulation.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import java.time.Duration;
import java.util.Optional;

/// Renews the Lease of each simulated node that is not silent. Each node renews at its own offset
/// in the period, so that the writes are spread evenly.
final class NodeHeartbeats {
    private static final int WORKERS = 16;
    private static final String NAMESPACE = "kube-node-lease";
    private static final long PERIOD_MILLIS = 10_000;
    private static final int LEASE_SECONDS = 40;

    /// The period divided by the golden ratio, which spreads consecutive numbers most evenly.
    private static final long STRIDE_MILLIS = 6181;

    private final ControllerContext context;
    private final Informer nodes;
    private final Informer leases;
    private final Controller controller;

    private NodeHeartbeats(ControllerContext context) {
        this.context = context;
        this.nodes = context.informer(ApiKind.NODE);
        this.leases = context.informer(ApiKind.LEASE);
        this.controller = context.controller("node-heartbeat", WORKERS, this::sync);
    }

    static void register(ControllerContext context) {
        var heartbeats = new NodeHeartbeats(context);
        heartbeats.controller.watch(
                heartbeats.nodes, change -> change.affects(NodeHeartbeats::beats));
    }

    private static boolean beats(KubeObject node) {
        return SimulatedNode.of(node).filter(simulated -> !simulated.isSilent()).isPresent();
    }

    private void sync(NamespacedName key) {
        Optional<KubeObject> node = nodes.get(key).filter(NodeHeartbeats::beats);
        if (node.isEmpty()) {
            return;
        }
        ApiClient client = SimulatedNode.client(context, key.name());
        Optional<KubeObject> lease = leases.get(NAMESPACE, key.name());
        if (lease.isPresent()) {
            client.update(lease.get(), stored -> renew(stored, node.get()));
        } else {
            ObjectNode created = ApiKind.LEASE.newObject(NAMESPACE, key.name());
            renew(created, node.get());
            client.create(ApiKind.LEASE, created);
        }
        long moment = key.name().hashCode() * STRIDE_MILLIS;
        long late = Math.floorMod(context.clock().wallClock().millis() - moment, PERIOD_MILLIS);
        controller.enqueueAfterWallTime(key, Duration.ofMillis(PERIOD_MILLIS - late));
    }

    private void renew(ObjectNode lease, KubeObject node) {
        lease.withObjectProperty("metadata")
                .putArray("ownerReferences")
                .add(node.reference().asController().retain("apiVersion", "kind", "name", "uid"));
        lease.withObjectProperty("spec")
                .put("holderIdentity", node.name())
                .put("leaseDurationSeconds", LEASE_SECONDS)
                .put("renewTime", KubernetesTime.microseconds(context.now()));
    }
}
