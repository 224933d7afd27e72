package io.leme.bench.scale;

import static io.leme.testbed.body.DeploymentPods.scattered;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Checks on a quiet cluster that lists have exactly the pods that should exist, and that a watch
/// sees their changes.
record PodAudit(ClusterClient admin, PodSlots slots, ResultCollector found) {
    /// As in client-go's pager and kubectl.
    private static final int PAGE_SIZE = 500;

    private static final int MAX_NODE_LISTS = 500;
    private static final int MAX_CHANGES = 1000;
    private static final int CHANGES_IN_FLIGHT = 8;
    private static final int PAGES_PER_PROGRESS = 50;

    /// Lists by pages, lists by node, and changes pods under a watch.
    void checkAll() throws IOException, InterruptedException {
        try (ClusterClient scheduler = admin.as(SteadyLoad.SCHEDULER, "")) {
            ApiWatch allPods = scheduler.watchAllPods();
            listByPages();
            int lists = Math.min(MAX_NODE_LISTS, slots.nodes());
            admin.forEach("lists by node", lists, 1, i -> listByNode(scattered(i, slots.nodes())));
            int changes = Math.min(MAX_CHANGES, slots.size());
            admin.forEach(
                    "changes",
                    changes,
                    CHANGES_IN_FLIGHT,
                    i -> change(scattered(i, slots.size()), allPods));
            admin.seen().awaitEvents();
        }
    }

    void listByPages() throws IOException, InterruptedException {
        Set<String> missing = names(IntStream.range(0, slots.size()));
        long start = System.nanoTime();
        admin.seen().measureFrom(start);
        long listed = 0;
        long bytes = 0;
        String token = "";
        for (int pages = 1; pages == 1 || !token.isEmpty(); pages++) {
            String query = "?limit=" + PAGE_SIZE + "&continue=" + URLEncoder.encode(token, UTF_8);
            var page =
                    admin.list(ClusterCall.LIST_ALL_PODS, PodSlots.PODS + query, System.nanoTime());
            page.names().forEach(missing::remove);
            listed += page.names().size();
            bytes += page.bytes();
            token = page.continueToken();
            if (pages % PAGES_PER_PROGRESS == 0) {
                admin.report("listed", listed, slots.size());
            }
        }
        found.count("pods listed by pages", listed);
        found.count("all pages, MB", bytes >> 20);
        found.measure("all pages, s", (System.nanoTime() - start) / 1e9);
        long surplus = listed - (slots.size() - missing.size());
        if (surplus > 0 || !missing.isEmpty()) {
            String problem =
                    "the pages lack %d pods, and have %d that are repeated or should not exist"
                            .formatted(missing.size(), surplus);
            found.addProblem(problem);
        }
    }

    private void listByNode(int node) throws IOException, InterruptedException {
        List<String> listed =
                admin.list(ClusterCall.LIST_PODS_OF_NODE, PodSlots.podsOf(node), System.nanoTime())
                        .names();
        if (listed.size() != slots.podsPerNode()
                || !names(slots.of(node)).equals(Set.copyOf(listed))) {
            admin.seen().failed("a list by node: wrong pods: " + ReplicaSetPods.nodeName(node));
        }
    }

    private void change(int slot, ApiWatch allPods) throws IOException, InterruptedException {
        // The turnover has put the number of the pod itself there.
        byte[] probe = ReplicaSetPods.conditionPatch(slots.pod(slot) + 1L);
        OutgoingRequest patch = slots.deployment(slot).patchStatus(slots.pod(slot), probe);
        admin.modify(ClusterCall.PATCH_POD_STATUS, patch, System.nanoTime(), List.of(allPods));
    }

    private Set<String> names(IntStream ofSlots) {
        return ofSlots.mapToObj(slots::name).collect(Collectors.toCollection(HashSet::new));
    }
}
