package io.leme.bench.scale;

import io.leme.bench.scale.ApiConnection.ListPage;
import io.leme.testbed.body.ReplicaSetPods;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Checks on a quiet cluster that lists have exactly the pods that should exist, and that a watch
/// sees their changes.
record PodAudit(ClientLoop loop, PodSlots slots, Consumer<String> progress, Findings found) {
    /// As in client-go's pager and kubectl.
    private static final int PAGE_SIZE = 500;

    private static final int MAX_NODE_LISTS = 500;
    private static final int MAX_CHANGES = 1000;
    private static final int CHANGES_IN_FLIGHT = 8;
    private static final int PAGES_PER_PROGRESS = 50;

    /// Lists by pages, lists by node, and changes pods under a watch.
    void checkAll() throws InterruptedException {
        ControlPlaneClients clients = ControlPlaneClients.connect(loop);
        try {
            startMeasuring();
            listByPages(clients.admin());
            int lists = Math.min(MAX_NODE_LISTS, slots.nodes());
            loop.forEach(
                    "lists by node",
                    lists,
                    1,
                    i -> listByNode(clients.admin(), PodSlots.scattered(i, slots.nodes())));
            int changes = Math.min(MAX_CHANGES, slots.size());
            loop.forEach(
                    "changes",
                    changes,
                    CHANGES_IN_FLIGHT,
                    i -> change(clients, PodSlots.scattered(i, slots.size())));
            loop.awaitEvents(GrowingCluster.LONGEST_SILENCE);
        } finally {
            clients.disconnect(loop);
        }
    }

    /// Lists by pages only.
    void checkCount() throws InterruptedException {
        try (ApiConnection admin = loop.await(() -> loop.connect(Map.of()))) {
            startMeasuring();
            listByPages(admin);
        }
    }

    private void startMeasuring() {
        long now = System.nanoTime();
        loop.execute(() -> loop.observations().measureFrom(now));
    }

    private void listByPages(ApiConnection admin) throws InterruptedException {
        Set<String> missing = loop.get(() -> names(IntStream.range(0, slots.size())));
        long start = System.nanoTime();
        long listed = 0;
        long bytes = 0;
        String token = "";
        for (int pages = 1; pages == 1 || !token.isEmpty(); pages++) {
            String path =
                    ControlPlaneClients.PODS
                            + "?limit="
                            + PAGE_SIZE
                            + "&continue="
                            + URLEncoder.encode(token, StandardCharsets.UTF_8);
            ListPage page =
                    loop.await(
                            () -> admin.list(ClusterCall.LIST_ALL_PODS, path, System.nanoTime()));
            page.names().forEach(missing::remove);
            listed += page.names().size();
            bytes += page.bytes();
            token = page.continueToken();
            if (pages % PAGES_PER_PROGRESS == 0) {
                progress.accept(
                        String.format(Locale.ROOT, "  listed: %,d of %,d", listed, slots.size()));
            }
        }
        found.count("pods listed by pages", listed);
        found.count("all pages, MB", bytes >> 20);
        found.measure("all pages, s", (System.nanoTime() - start) / 1e9);
        long surplus = listed - (slots.size() - missing.size());
        if (surplus > 0 || !missing.isEmpty()) {
            found.problem(
                    "the pages lack %d pods, and have %d that are repeated or should not exist"
                            .formatted(missing.size(), surplus));
        }
    }

    private CompletableFuture<Void> listByNode(ApiConnection admin, int node) {
        return admin.list(ClusterCall.LIST_PODS_OF_NODE, PodSlots.podsOf(node), System.nanoTime())
                .thenAccept(page -> {
                    if (page.names().size() != slots.podsPerNode()
                            || !names(slots.of(node)).equals(Set.copyOf(page.names()))) {
                        loop.observations()
                                .failed(
                                        new CallFailure(
                                                "a list by node has the wrong pods",
                                                ReplicaSetPods.nodeName(node)));
                    }
                });
    }

    private CompletableFuture<Void> change(ControlPlaneClients clients, int slot) {
        long start = System.nanoTime();
        // The turnover has put the number of the pod itself there.
        byte[] patch = ReplicaSetPods.conditionPatch(slots.pod(slot) + 1L);
        String path = slots.deployment(slot).podPath(slots.pod(slot)) + "/status";
        return clients.admin()
                .call(ClusterCall.PATCH_POD_STATUS, ApiConnection.patch(path, patch), start)
                .thenAccept(written -> clients.allPods().expectModified(written, start));
    }

    private Set<String> names(IntStream ofSlots) {
        return ofSlots.mapToObj(slots::name).collect(Collectors.toCollection(HashSet::new));
    }
}
