package io.leme.controllers.nodelifecycle;

import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ConditionStatus;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Finds the nodes that are silent: their kubelets have neither renewed the Lease nor posted the
/// status for the grace period.
///
/// It counts its own checks instead of comparing times. So a pause of the whole process, as when a
/// laptop sleeps, counts as one period and fails no node. Nor does a time in which a node or its
/// Lease can't be read, because its kubelet can't write them either.
///
/// Threads: any.
final class HeartbeatMonitor {
    private static final String LEASE_NAMESPACE = "kube-node-lease";
    private static final NamespacedName CHECK = new NamespacedName("", "check");

    /// The defaults of kube-controller-manager: a check every 5 s, a grace period of 50 s, and one
    /// of 60 s for a node that has never posted its status.
    static final Duration PERIOD = Duration.ofSeconds(5);

    private static final int GRACE_CHECKS = 10;
    private static final int STARTUP_GRACE_CHECKS = 12;

    static final Duration GRACE = PERIOD.multipliedBy(GRACE_CHECKS);

    private final Consumer<String> onSilence;
    private final Controller checks;
    private final Informer nodes;
    private final Informer leases;

    /// For each node, the checks that it may still miss; -1 for a silent one.
    private final Map<String, Integer> checksLeft = new ConcurrentHashMap<>();

    /// @param onSilence gets the name of a node that has become silent; must not block
    HeartbeatMonitor(ControllerContext context, Consumer<String> onSilence) {
        this.onSilence = onSilence;
        this.nodes = context.informer(ApiKind.NODE);
        this.leases = context.informer(ApiKind.LEASE);
        this.checks = context.controller("node-heartbeats", 1, _ -> check());
    }

    void watch(ControllerContext context) {
        context.listen(nodes, this::nodeChanged);
        context.listen(leases, this::leaseChanged);
        context.onRestored(nodes, node -> heard(node.name()));
        checks.enqueueAfterWallTime(CHECK, PERIOD);
    }

    /// Makes a node count as silent at once, until its next heartbeat.
    void expire(String node) {
        checksLeft.replace(node, -1);
        onSilence.accept(node);
    }

    /// Gives all nodes a new grace period.
    void renewAll() {
        checksLeft.replaceAll((_, left) -> Math.max(left, GRACE_CHECKS));
    }

    boolean isSilent(String node) {
        return checksLeft.getOrDefault(node, 0) < 0;
    }

    private void nodeChanged(InformerEvent change) {
        KubeObject node = change.object();
        switch (change) {
            case InformerEvent.Added _ ->
                    checksLeft.put(
                            node.name(),
                            node.asNode().ready().json().path("status").asText("").isEmpty()
                                    ? STARTUP_GRACE_CHECKS
                                    : GRACE_CHECKS);
            case InformerEvent.Updated(KubeObject before, KubeObject after) -> {
                if (hasPostedStatus(before, after)) {
                    heard(node.name());
                }
            }
            case InformerEvent.Deleted _ -> checksLeft.remove(node.name());
        }
    }

    /// A kubelet never posts `Unknown`; that is the work of the node lifecycle controller.
    private static boolean hasPostedStatus(KubeObject before, KubeObject after) {
        return !after.asNode().ready().is(ConditionStatus.UNKNOWN)
                && !before.asNode().ready().equals(after.asNode().ready());
    }

    private void leaseChanged(InformerEvent change) {
        boolean renewed =
                !(change instanceof InformerEvent.Deleted)
                        && change.affects(lease -> lease.spec().path("renewTime"));
        if (renewed && change.object().namespace().equals(LEASE_NAMESPACE)) {
            heard(change.object().name());
        }
    }

    private void heard(String node) {
        checksLeft.replace(node, GRACE_CHECKS);
    }

    private void check() {
        checks.enqueueAfterWallTime(CHECK, PERIOD);
        for (String node : checksLeft.keySet()) {
            if (nodes.isUnreadable(new NamespacedName("", node))
                    || leases.isUnreadable(new NamespacedName(LEASE_NAMESPACE, node))) {
                heard(node);
            } else if (!isSilent(node)) {
                checksLeft.computeIfPresent(node, (_, left) -> left - 1);
                if (isSilent(node)) {
                    onSilence.accept(node);
                }
            }
        }
    }
}
