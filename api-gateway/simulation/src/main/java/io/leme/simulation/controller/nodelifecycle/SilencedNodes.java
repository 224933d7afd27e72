package io.leme.simulation.controller.nodelifecycle;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Counts the grace period in cluster time for the simulated nodes that an annotation tells to be
/// silent. No heartbeat can come from them, so a test with a faster clock need not wait for one.
final class SilencedNodes {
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
        return node.annotation(SimulationKeys.NODE_STATE).orElse("").equals(SimulationKeys.SILENT)
                && node.asNode().isSimulated();
    }

    private void sync(NamespacedName key) {
        if (nodes.get(key).filter(SilencedNodes::isSilenced).isEmpty()) {
            since.remove(key);
            return;
        }
        Instant now = context.now();
        Instant due = since.computeIfAbsent(key, _ -> now).plus(HeartbeatMonitor.GRACE);
        if (now.isBefore(due)) {
            controller.enqueueAt(key, due);
        } else {
            heartbeats.expire(key.name());
        }
    }
}
