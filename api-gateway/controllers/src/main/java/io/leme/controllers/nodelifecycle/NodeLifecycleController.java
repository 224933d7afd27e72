package io.leme.controllers.nodelifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Change;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.view.ConditionStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// Marks silent nodes and their pods as not ready, and keeps the taints of each node in line with
/// its conditions.
///
/// While no node is ready, none has a `NoExecute` taint, because the fault is then likely that of
/// the control plane, and evicted pods would have nowhere to go.
///
/// Real nodes get that taint one at a time, at the default rates of kube-controller-manager for a
/// single zone. Simulated ones get it at once, so that tests need not wait.
final class NodeLifecycleController extends ObjectController {
    private static final int WORKERS = 4;
    private static final String EXCLUDED_LABEL = "node.kubernetes.io/exclude-disruption";

    private static final Duration EVICTION_INTERVAL = Duration.ofSeconds(10);
    private static final Duration UNHEALTHY_EVICTION_INTERVAL = Duration.ofSeconds(100);
    private static final int UNHEALTHY_PERCENT = 55;
    private static final int MAX_SMALL_CLUSTER_NODES = 50;

    private final boolean simulated;
    private final Informer pods;
    private final HeartbeatMonitor heartbeats;
    private final Instant started;

    /// The nodes without [#EXCLUDED_LABEL], by whether they are ready. Written by the listener.
    private final Set<String> ready = ConcurrentHashMap.newKeySet();

    private final Set<String> notReady = ConcurrentHashMap.newKeySet();

    /// The nodes that have ceased to be ready, until their pods are marked. That is done once,
    /// because a kubelet that still runs knows better afterwards.
    private final Set<String> justFailed = ConcurrentHashMap.newKeySet();

    /// The last node whose eviction was allowed, and when. Guarded by `this`.
    private String lastEvicted = "";

    private Instant lastEviction = Instant.EPOCH;

    private NodeLifecycleController(ControllerContext context, boolean simulated) {
        super(context, ApiKind.NODE, WORKERS, "node-controller");
        this.simulated = simulated;
        this.pods = context.informer(ApiKind.POD);
        this.heartbeats =
                new HeartbeatMonitor(
                        context, node -> controller.enqueue(new NamespacedName("", node)));
        this.started = context.now().truncatedTo(ChronoUnit.SECONDS);
    }

    static void register(ControllerContext context, boolean simulated) {
        var lifecycle = new NodeLifecycleController(context, simulated);
        lifecycle.heartbeats.watch(context);
        if (simulated) {
            SilencedNodes.register(context, lifecycle.heartbeats);
        }
        context.listen(lifecycle.objects, lifecycle::nodeChanged);
    }

    private void nodeChanged(Change change) {
        KubeObject node = change.object();
        boolean wasOutage = isOutage();
        boolean counts = !(change instanceof Change.Deleted) && node.label(EXCLUDED_LABEL) == null;
        include(ready, node, counts && node.asNode().ready().isTrue());
        include(notReady, node, counts && !node.asNode().ready().isTrue());
        if (change instanceof Change.Deleted || node.asNode().ready().isTrue()) {
            justFailed.remove(node.name());
        } else if (!simulated && change.anyState(state -> state.asNode().ready().isTrue())) {
            justFailed.add(node.name());
        }
        if (isOutage() != wasOutage) {
            controller.enqueueAll(objects.all());
        }
        controller.enqueue(node.key());
        if (change instanceof Change.Deleted) {
            report(node, "RemovingNode", "Removing Node " + node.name() + " from Controller");
        } else if (change instanceof Change.Added && !node.created().isBefore(started)) {
            report(node, "RegisteredNode", "Registered Node " + node.name() + " in Controller");
        }
    }

    private static void include(Set<String> names, KubeObject node, boolean included) {
        if (included) {
            names.add(node.name());
        } else {
            names.remove(node.name());
        }
    }

    private void report(KubeObject node, String reason, String what) {
        events.normal(node, reason, "Node " + node.name() + " event: " + what);
    }

    private boolean isOutage() {
        return ready.isEmpty() && !notReady.isEmpty();
    }

    @Override
    protected void sync(KubeObject node) {
        if (heartbeats.isSilent(node.name())
                && !node.asNode().ready().is(ConditionStatus.UNKNOWN)) {
            // This write triggers another sync, which updates the taints and the pods.
            client.updateStatus(node, NodeHealth.unknownStatus(node, context.now()));
            if (node.asNode().ready().isTrue()) {
                String message = "Node " + node.name() + " status is now: NodeNotReady";
                events.normal(node, "NodeNotReady", message);
            }
            return;
        }
        updateTaintsAndLabels(node);
        if (node.asNode().ready().is(ConditionStatus.UNKNOWN) || justFailed.contains(node.name())) {
            pods.indexed(ObjectIndex.NODE_NAME, node.name()).stream()
                    .filter(each -> each.asPod().isReady())
                    .forEach(this::markNotReady);
            justFailed.remove(node.name());
        }
    }

    /// Whether the node may begin to evict now. If not, it is synced again later.
    private synchronized boolean takeEvictionTurn(KubeObject node) {
        int failed = notReady.size();
        int all = failed + ready.size();
        boolean unhealthy = failed > 2 && failed * 100 >= all * UNHEALTHY_PERCENT;
        Instant now = context.now();
        Instant next =
                lastEviction.plus(unhealthy ? UNHEALTHY_EVICTION_INTERVAL : EVICTION_INTERVAL);
        // A node keeps its turn, because the write of its taint may have failed.
        boolean early = now.isBefore(next) && !lastEvicted.equals(node.name());
        if (early || (unhealthy && all <= MAX_SMALL_CLUSTER_NODES)) {
            // A cluster may recover before the longer interval is over.
            controller.enqueueAt(node.key(), unhealthy ? now.plus(EVICTION_INTERVAL) : next);
            return false;
        }
        if (!now.isBefore(next)) {
            lastEvicted = node.name();
            lastEviction = now;
        }
        return true;
    }

    private void updateTaintsAndLabels(KubeObject node) {
        boolean evict =
                !isOutage()
                        && (simulated
                                || !NodeHealth.awaitsEviction(node)
                                || takeEvictionTurn(node));
        List<JsonNode> taints = NodeHealth.taints(node, evict, context.now());
        Map<String, String> labels = outdatedBetaLabels(node);
        if (labels.isEmpty() && taints.equals(node.asNode().taints().valueStream().toList())) {
            return;
        }
        client.update(
                node,
                changed -> {
                    changed.withObjectProperty("spec").putArray("taints").addAll(taints);
                    labels.forEach(changed.withObject("/metadata/labels")::put);
                });
    }

    /// The deprecated copies of the labels for operating system and architecture that need a write.
    private static Map<String, String> outdatedBetaLabels(KubeObject node) {
        Map<String, String> labels = new TreeMap<>();
        for (String label : List.of("kubernetes.io/os", "kubernetes.io/arch")) {
            String value = node.label(label);
            if (value != null && !value.equals(node.label("beta." + label))) {
                labels.put("beta." + label, value);
            }
        }
        return labels;
    }

    private void markNotReady(KubeObject pod) {
        ObjectNode condition = pod.asPod().ready().json().deepCopy();
        condition.put("status", ConditionStatus.FALSE.text());
        client.updateStatus(pod, StatusEdits.withCondition(pod, condition, context.now()));
        events.warning(pod, "NodeNotReady", "Node is not ready");
    }

    /// Counts the grace period in cluster time for the simulated nodes that an annotation tells to
    /// be silent. No heartbeat can come from them, so a test with a faster clock need not wait for
    /// one.
    static final class SilencedNodes {
        private final ControllerContext context;
        private final HeartbeatMonitor heartbeats;
        private final Informer nodes;
        private final Controller controller;
        private final Map<NamespacedName, Instant> since = new ConcurrentHashMap<>();

        private SilencedNodes(ControllerContext context, HeartbeatMonitor heartbeats) {
            this.context = context;
            this.heartbeats = heartbeats;
            this.nodes = context.informer(ApiKind.NODE);
            this.controller = context.controller("silenced-nodes", 1, this::sync);
        }

        static void register(ControllerContext context, HeartbeatMonitor heartbeats) {
            var silenced = new SilencedNodes(context, heartbeats);
            silenced.controller.watch(
                    silenced.nodes, change -> change.anyState(SilencedNodes::isSilenced));
        }

        private static boolean isSilenced(KubeObject node) {
            return node.annotation(SimulationKeys.NODE_STATE)
                            .orElse("")
                            .equals(SimulationKeys.SILENT)
                    && node.asNode().isSimulated();
        }

        private void sync(NamespacedName key) {
            if (nodes.get(key).filter(SilencedNodes::isSilenced).isEmpty()) {
                since.remove(key);
                return;
            }
            Instant due =
                    since.computeIfAbsent(key, _ -> context.now()).plus(HeartbeatMonitor.GRACE);
            if (controller.dueOrRequeue(key, due)) {
                heartbeats.expire(key.name());
            }
        }
    }
}
