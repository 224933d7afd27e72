package io.leme.bench.scale;

import io.leme.testbed.body.NodeBodies;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Replaces pods as a rolling update does: a new pod is created, bound and reported ready, and then
/// the old one is deleted, reported as ended, and removed by its kubelet. Each call follows the
/// response to the one before.
final class PodTurnover {
    private static final byte[] ENDED =
            """
            {"status":{"phase":"Succeeded","conditions":[{"type":"Ready","status":"False",\
            "reason":"PodCompleted"}]}}\
            """
                    .getBytes(StandardCharsets.UTF_8);

    private final PodSlots slots;
    private final List<KubeletClient> kubelets;
    private final ControlPlaneClients clients;
    private final BitSet busy = new BitSet();

    PodTurnover(PodSlots slots, List<KubeletClient> kubelets, ControlPlaneClients clients) {
        this.slots = slots;
        this.kubelets = kubelets;
        this.clients = clients;
    }

    /// @param index counts the replacements, and chooses the slot
    CompletableFuture<Void> replace(long index, long dueNanos) {
        int slot = PodSlots.scattered(index, slots.size());
        if (busy.get(slot)) {
            return CompletableFuture.failedFuture(
                    new CallFailure(
                            "a pod is due for replacement before its last one has ended", ""));
        }
        busy.set(slot);
        var old = new PodLife(slot, slots.pod(slot));
        var fresh = new PodLife(slot, slots.replace(slot));
        return fresh.start(dueNanos)
                .thenCompose(_ -> old.end())
                .whenComplete((_, _) -> busy.clear(slot));
    }

    private final class PodLife {
        private final ClusterDeployment deployment;
        private final int pod;
        private final int node;
        private final String name;
        private final String path;
        private final KubeletClient kubelet;

        PodLife(int slot, int pod) {
            this.deployment = slots.deployment(slot);
            this.pod = pod;
            this.node = slots.node(slot);
            this.name = deployment.pods().name(pod);
            this.path = deployment.podPath(pod);
            this.kubelet = kubelets.get(node);
        }

        CompletableFuture<Void> start(long dueNanos) {
            var create =
                    OutgoingRequest.protobuf(
                            HttpMethod.POST,
                            deployment.namespace().pods(),
                            deployment.pods().unscheduledProtobuf(pod));
            return clients.controller()
                    .call(ClusterCall.CREATE_POD, create, dueNanos)
                    .thenRun(() -> clients.allPods().expectAdded(name, dueNanos))
                    .thenCompose(_ -> bind())
                    .thenCompose(_ -> report(deployment.pods().runningStatus(pod, node)))
                    .thenCompose(_ -> report(ReplicaSetPods.conditionPatch(pod)));
        }

        CompletableFuture<Void> end() {
            return modify(
                            clients.controller(),
                            ClusterCall.DELETE_POD,
                            OutgoingRequest.delete(path))
                    .thenCompose(_ ->
                            kubelet.connection()
                                    .call(
                                            ClusterCall.GET_POD,
                                            OutgoingRequest.get(path),
                                            System.nanoTime()))
                    .thenCompose(_ -> report(ENDED))
                    .thenCompose(_ -> remove());
        }

        private CompletableFuture<Void> bind() {
            long start = System.nanoTime();
            var binding =
                    OutgoingRequest.protobuf(
                            HttpMethod.POST,
                            path + "/binding",
                            NodeBodies.binding(name, ReplicaSetPods.nodeName(node)));
            return clients.scheduler()
                    .call(ClusterCall.BIND_POD, binding, start)
                    .thenRun(() -> kubelet.podWatch().expectAdded(name, start));
        }

        private CompletableFuture<Void> report(byte[] status) {
            return modify(
                    kubelet.connection(),
                    ClusterCall.PATCH_POD_STATUS,
                    ApiConnection.patch(path + "/status", status));
        }

        private CompletableFuture<Void> modify(
                ApiConnection by, ClusterCall kind, OutgoingRequest request) {
            long start = System.nanoTime();
            return by.call(kind, request, start)
                    .thenAccept(written ->
                            watches().forEach(each -> each.expectModified(written, start)));
        }

        private CompletableFuture<Void> remove() {
            long start = System.nanoTime();
            return kubelet.connection()
                    .call(
                            ClusterCall.DELETE_POD,
                            OutgoingRequest.delete(path + "?gracePeriodSeconds=0"),
                            start)
                    .thenRun(() -> watches().forEach(each -> each.expectDeleted(name, start)));
        }

        private List<InformerWatch> watches() {
            return List.of(clients.allPods(), kubelet.podWatch());
        }
    }
}
