package io.leme.controllers.nodelifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ConditionStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Marks silent nodes and their pods as not ready, and keeps the taints of each node in line with
/// its conditions.
///
/// While no node is ready, none has a `NoExecute` taint, because the fault is then likely that of
/// the control plane, and evicted pods would have nowhere to go.
public final class NodeLifecycleController extends ObjectController {
    /// How long a node may be silent.
    public static final Duration GRACE = HeartbeatMonitor.GRACE;

    private static final int WORKERS = 4;

    private final Pace pace;
    private final Zones zones = new Zones();
    private final HeartbeatMonitor heartbeats;
    private final MonotonicTime started;

    /// When a node that is not ready gets its `NoExecute` taint.
    public enum Pace {
        /// At the rate that the health of its zone allows.
        BY_ZONE,
        AT_ONCE
    }

    private NodeLifecycleController(ControllerContext context, Pace pace) {
        super(context, ApiKind.NODE, WORKERS, "node-controller");
        this.pace = pace;
        this.heartbeats =
                new HeartbeatMonitor(
                        context, node -> controller.enqueue(new NamespacedName("", node)));
        this.started = context.monotonic();
    }

    public static void register(ControllerContext context) {
        register(context, Pace.BY_ZONE);
    }

    public static NodeLifecycleController register(ControllerContext context, Pace pace) {
        var lifecycle = new NodeLifecycleController(context, pace);
        lifecycle.heartbeats.watch(context);
        context.listen(lifecycle.objects, lifecycle::nodeChanged);
        UnreachablePods.register(context);
        return lifecycle;
    }

    /// Makes a node count as silent until its next heartbeat.
    public void endGrace(String node) {
        heartbeats.expire(node);
    }

    private void nodeChanged(InformerEvent change) {
        KubeObject node = change.object();
        boolean wasOutage = zones.isOutage();
        zones.update(change, context.monotonic());
        if (zones.isOutage() != wasOutage) {
            if (wasOutage) {
                heartbeats.renewAll();
            }
            controller.enqueueAll(objects.all());
        }
        controller.enqueue(node.key());
        if (change instanceof InformerEvent.Deleted) {
            report(node, "RemovingNode", "Removing Node " + node.name() + " from Controller");
        } else if (change instanceof InformerEvent.Added && isNew(node)) {
            report(node, "RegisteredNode", "Registered Node " + node.name() + " in Controller");
        }
    }

    private boolean isNew(KubeObject node) {
        Instant start = context.now().minus(started.until(context.monotonic()));
        return !node.created().isBefore(start.truncatedTo(ChronoUnit.SECONDS));
    }

    private void report(KubeObject node, String reason, String what) {
        events.normal(node, reason, "Node " + node.name() + " event: " + what);
    }

    @Override
    protected void sync(KubeObject node) {
        // The heartbeats and the zones must know this state of the node.
        objects.awaitListeners();
        if (heartbeats.isSilent(node.name())
                && !node.asNode().ready().is(ConditionStatus.UNKNOWN)) {
            // This write triggers another sync, which updates the taints.
            client.updateStatus(node, NodeHealth.unknownStatus(node, context.now()));
            if (node.asNode().ready().isTrue()) {
                String message = "Node " + node.name() + " status is now: NodeNotReady";
                events.normal(node, "NodeNotReady", message);
            }
            return;
        }
        updateTaintsAndLabels(node);
    }

    /// Whether the node may begin to evict now. If not, it is synced again later. It first waits
    /// for one check, so that nodes which fail together are judged together.
    private boolean takeEvictionTurn(KubeObject node) {
        MonotonicTime failed = controller.since(node.key(), node.uid());
        if (!controller.dueOrRequeue(node.key(), failed.plus(HeartbeatMonitor.PERIOD))) {
            return false;
        }
        Optional<MonotonicTime> later = zones.takeTurn(node, context.monotonic());
        later.ifPresent(at -> controller.enqueueAt(node.key(), at));
        return later.isEmpty();
    }

    private void updateTaintsAndLabels(KubeObject node) {
        boolean evict =
                !zones.isOutage()
                        && (pace == Pace.AT_ONCE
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
}
