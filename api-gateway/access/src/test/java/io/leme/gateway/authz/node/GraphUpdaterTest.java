package io.leme.gateway.authz.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GraphUpdaterTest {

    private final NodeGraph graph = new NodeGraph();
    private final List<Runnable> background = new ArrayList<>();
    private final GraphUpdater updater =
            new GraphUpdater(graph, "pods", NodeEdges::ofPod, background::add);

    @Test
    void theEdgesOfTheFirstListAreAddedOnDemandOrInTheBackground() throws IOException {
        updater.put(pod("a", "one", "first"));
        updater.put(pod("b", "two", "second"));
        updater.synced();

        updater.complete("one");

        assertThat(uses("one", "first")).isTrue();
        assertThat(uses("two", "second")).isFalse();
        background.forEach(Runnable::run);
        assertThat(uses("two", "second")).isTrue();
        assertThat(uses("one", "second")).isFalse();
    }

    @Test
    void aDeferredPodDoesNotUndoItsChangeOrDeletion() throws IOException {
        updater.put(pod("changed", "one", "old"));
        updater.put(pod("deleted", "one", "gone"));
        updater.synced();

        updater.put(pod("changed", "one", "new"));
        updater.remove(new NamespacedName("default", "deleted"));
        background.forEach(Runnable::run);

        assertThat(uses("one", "new")).isTrue();
        assertThat(uses("one", "old")).isFalse();
        assertThat(uses("one", "gone")).isFalse();
    }

    private boolean uses(String node, String secret) {
        return graph.uses(node, new NodeGraph.Vertex("secrets", "default", secret));
    }

    /// A pod as the cache has it, which knows its node.
    private static ApiObject pod(String name, String node, String secret) throws IOException {
        String text =
                """
                {"metadata":{"name":"%s","namespace":"default"},\
                "spec":{"nodeName":"%s","imagePullSecrets":[{"name":"%s"}]}}\
                """
                        .formatted(name, node, secret);
        ApiObject pod =
                ApiObject.stored(
                        new NamespacedName("default", name),
                        text.getBytes(StandardCharsets.UTF_8),
                        1);
        var _ = pod.field("spec.nodeName", (_, _) -> node);
        return pod;
    }
}
