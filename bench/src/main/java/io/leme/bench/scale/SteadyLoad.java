package io.leme.bench.scale;

import io.leme.bench.gateway.BenchNamespace;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// The load of a cluster that keeps its size.
final class SteadyLoad {
    /// A call that takes longer has missed every objective.
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(30);

    private final ClientLoop loop;
    private final PodSlots slots;
    private final List<KubeletClient> kubelets;
    private final ControlPlaneClients clients;
    private final List<ClusterDeployment> watched;
    private final List<PacedWork> all;

    SteadyLoad(
            ClientLoop loop,
            ScalePlan plan,
            PodSlots slots,
            List<KubeletClient> kubelets,
            ControlPlaneClients clients) {
        this.loop = loop;
        this.slots = slots;
        this.kubelets = kubelets;
        this.clients = clients;
        this.watched =
                IntStream.range(0, slots.deployments().size())
                        .filter(plan.shape()::isWatched)
                        .mapToObj(slots.deployments()::get)
                        .toList();
        ScalePlan.Rates rates = plan.rates();
        int nodes = kubelets.size();
        double rare = perSecond(rates.listInterval());
        this.all =
                List.of(
                        new PacedWork(
                                loop,
                                "renewals of leases",
                                nodes * perSecond(rates.leaseInterval()),
                                (index, due) -> kubelet(index).renewLease(due)),
                        new PacedWork(
                                loop,
                                "reports of nodes",
                                nodes * perSecond(rates.nodeStatusInterval()),
                                (index, due) -> kubelet(index).reportStatus(due)),
                        new PacedWork(
                                loop,
                                "replacements of pods",
                                nodes * rates.turnover() / 1000,
                                new PodTurnover(slots, kubelets, clients)::replace),
                        new PacedWork(
                                loop,
                                "changes of mounted objects",
                                watched.isEmpty() ? 0 : 2 * rare,
                                this::changeMounted),
                        new PacedWork(
                                loop,
                                "lists by node",
                                rates.nodeListsPerSecond(),
                                this::listByNode),
                        new PacedWork(loop, "lists of a namespace", rare, this::listNamespace),
                        new PacedWork(
                                loop,
                                "lists of nodes",
                                rare,
                                (_, due) ->
                                        list(
                                                ClusterCall.LIST_NODES,
                                                KubeletClient.NODES,
                                                due,
                                                nodes)));
    }

    void start(long beginNanos, long endNanos) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).run(beginNanos, endNanos, (double) i / all.size());
        }
    }

    /// Waits for the calls that are in flight after the end.
    void drain() throws InterruptedException {
        if (!loop.awaitUntil(() -> all.stream().allMatch(PacedWork::isIdle), LONGEST_DRAIN)) {
            loop.execute(() -> all.forEach(PacedWork::giveUp));
        }
    }

    private static double perSecond(Duration interval) {
        return 1e9 / interval.toNanos();
    }

    private KubeletClient kubelet(long index) {
        return kubelets.get(PodSlots.scattered(index, kubelets.size()));
    }

    /// Changes config maps and secrets in turn.
    private CompletableFuture<Void> changeMounted(long index, long dueNanos) {
        ClusterDeployment deployment = watched.get((int) (index / 2 % watched.size()));
        boolean secret = index % 2 == 1;
        String path =
                (secret ? deployment.secrets() : deployment.namespace().configMaps())
                        + "/"
                        + deployment.name();
        byte[] patch =
                ("{\"data\":" + ClusterDeployment.content(dueNanos) + "}")
                        .getBytes(StandardCharsets.UTF_8);
        return clients.admin()
                .call(
                        secret ? ClusterCall.PATCH_SECRET : ClusterCall.PATCH_CONFIG_MAP,
                        ApiConnection.patch(path, patch),
                        dueNanos)
                .thenAccept(written ->
                        kubelets.forEach(each -> each.expectChange(path, written, dueNanos)));
    }

    private CompletableFuture<Void> listByNode(long index, long dueNanos) {
        String path = PodSlots.podsOf(PodSlots.scattered(index, slots.nodes()));
        return list(ClusterCall.LIST_PODS_OF_NODE, path, dueNanos, slots.podsPerNode());
    }

    private CompletableFuture<Void> listNamespace(long index, long dueNanos) {
        BenchNamespace namespace =
                slots.deployment(PodSlots.scattered(index, slots.size())).namespace();
        long pods =
                IntStream.range(0, slots.size())
                        .filter(slot -> slots.deployment(slot).namespace().equals(namespace))
                        .count();
        return list(ClusterCall.LIST_PODS_OF_NAMESPACE, namespace.pods(), dueNanos, pods);
    }

    /// @param least items; there are more while pods are being replaced
    private CompletableFuture<Void> list(ClusterCall kind, String path, long dueNanos, long least) {
        return clients.admin()
                .list(kind, path, dueNanos)
                .thenAccept(page -> {
                    if (page.names().size() < least) {
                        throw new CallFailure(
                                kind.label() + ": items are missing",
                                "%d of %d in %s".formatted(page.names().size(), least, path));
                    }
                });
    }
}
