package io.leme.gateway.authz.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.node.NodeGraph.Use;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Authorizes kubelets, which are the users `system:node:NAME` in the group `system:nodes`.
///
/// Threads: any. While the graph is being read for the first time, decisions that depend on it wait
/// for a few seconds.
public final class NodeAuthorizer implements Authorizer, AutoCloseable {
    private static final String USER_PREFIX = "system:node:";
    private static final Duration FIRST_READ = Duration.ofSeconds(3);

    private final Features features;
    private final NodeGraph graph = new NodeGraph();
    private final List<GraphUpdater> updaters = new CopyOnWriteArrayList<>();
    private final List<ResourceInformer> informers = new CopyOnWriteArrayList<>();

    /// The catalog to follow at the first decision that needs the graph; guarded by this.
    private @Nullable ResourceCatalog deferred;

    public NodeAuthorizer(Features features) {
        this.features = features;
    }

    /// Starts to watch the objects from which the graph follows.
    public void follow(ResourceCatalog catalog) {
        BiFunction<String, JsonNode, Optional<Use>> assigned =
                (_, object) -> NodeEdges.ofAssigned(object);
        watch(catalog, "", "pods", NodeEdges::ofPod);
        watch(
                catalog,
                "",
                "persistentvolumes",
                (_, volume) -> NodeEdges.ofPersistentVolume(volume));
        watch(catalog, "storage.k8s.io", "volumeattachments", assigned);
        watch(catalog, "resource.k8s.io", "resourceslices", assigned);
        watch(catalog, "certificates.k8s.io", "podcertificaterequests", assigned);
    }

    /// Like [#follow], but only from the first decision that needs the graph. Simulated nodes cause
    /// none, so a cluster without real kubelets spends neither time nor memory on it.
    public synchronized void followOnDemand(ResourceCatalog catalog) {
        deferred = catalog;
    }

    /// After [#followOnDemand], starts to watch at once if the cluster has nodes, whose kubelets
    /// are about to ask. Waits until the nodes have been read.
    ///
    /// @return the informers that run. Those of a later demand don't count for readiness, so that
    ///   no request can make a ready gateway unready.
    public List<ResourceInformer> followIfNodesExist(ResourceCatalog catalog) {
        if (mayHaveNodes(catalog)) {
            followDeferred();
        }
        return List.copyOf(informers);
    }

    private static boolean mayHaveNodes(ResourceCatalog catalog) {
        try {
            return !catalog.find(new GroupVersionResource("", "v1", NodeGraph.NODES))
                    .orElseThrow()
                    .listReadable("", ListOptions.ALL_FROM_MEMORY)
                    .items()
                    .isEmpty();
        } catch (ApiException _) {
            return true;
        }
    }

    private synchronized void followDeferred() {
        if (deferred != null) {
            follow(deferred);
            deferred = null;
        }
    }

    /// A kind that is not served has no objects.
    private void watch(
            ResourceCatalog catalog,
            String group,
            String resource,
            BiFunction<String, JsonNode, Optional<Use>> edges) {
        var updater = new GraphUpdater(graph, resource, edges, Thread::startVirtualThread);
        updaters.add(updater);
        catalog.find(new GroupVersionResource(group, "v1", resource))
                .map(served -> ResourceInformer.start(served, updater))
                .ifPresent(informers::add);
    }

    @Override
    public Decision decide(User user, Action action) {
        if (!isKubelet(user) || !(action instanceof Action.OnResource asked)) {
            return new Decision.NoOpinion("");
        }
        String node = user.name().substring(USER_PREFIX.length());
        if (node.isEmpty()) {
            return new Decision.NoOpinion("unknown node for user " + GoText.quoted(user.name()));
        }
        return new KubeletAction(node, asked, () -> graphOf(node), features).decide();
    }

    /// The graph, with all edges that lead to a node.
    private NodeGraph graphOf(String node) {
        followDeferred();
        // An incomplete graph allows less, never more, so the decision is made in any case.
        boolean _ = ResourceInformer.awaitAll(informers, FIRST_READ);
        updaters.forEach(each -> each.complete(node));
        return graph;
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        return List.of();
    }

    @Override
    public List<String> rulesErrors(User user) {
        return isKubelet(user)
                ? List.of("node authorizer does not support user rule resolution")
                : List.of();
    }

    private static boolean isKubelet(User user) {
        return user.name().startsWith(USER_PREFIX) && user.groups().contains(User.NODES);
    }

    @Override
    public synchronized void close() {
        deferred = null;
        informers.forEach(ResourceInformer::close);
    }
}
