package io.leme.controllers.nodelifecycle;

import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Counts the ready nodes of each zone, and decides from that how often one of its nodes may begin
/// to evict, with the defaults of kube-controller-manager.
///
/// Threads: any.
final class Zones {
    private static final String EXCLUDED_LABEL = "node.kubernetes.io/exclude-disruption";
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration DISRUPTED_INTERVAL = Duration.ofSeconds(100);
    private static final int DISRUPTED_PERCENT = 55;
    private static final int MAX_SMALL_ZONE_NODES = 50;

    private final Map<ZoneName, Zone> zones = new HashMap<>();
    private final Map<String, KubeObject> counted = new HashMap<>();
    private final Tally cluster = new Tally();
    private MonotonicTime outageEnd = MonotonicTime.LONG_AGO;

    private record ZoneName(String region, String zone) {
        static ZoneName of(KubeObject node) {
            return new ZoneName(label(node, "region"), label(node, "zone"));
        }

        /// As in Kubernetes, the deprecated label wins.
        private static String label(KubeObject node, String name) {
            return node.labels()
                    .path("failure-domain.beta.kubernetes.io/" + name)
                    .asText(node.labels().path("topology.kubernetes.io/" + name).asText(""));
        }
    }

    private static final class Tally {
        private int ready;
        private int failed;
        private int excluded;

        void add(KubeObject node, int count) {
            if (node.label(EXCLUDED_LABEL) != null) {
                excluded += count;
            } else if (node.asNode().ready().isTrue()) {
                ready += count;
            } else {
                failed += count;
            }
        }

        boolean isEmpty() {
            return ready + failed + excluded == 0;
        }
    }

    private static final class Zone {
        private final Tally nodes = new Tally();
        private MonotonicTime lastTurn = MonotonicTime.LONG_AGO;
        private String lastNode = "";

        Optional<Duration> interval() {
            return Zones.interval(nodes.ready, nodes.failed);
        }
    }

    /// The time between two turns in a zone; empty for none. A zone that is wholly down has the
    /// usual rate, because its pods can move to the others.
    static Optional<Duration> interval(int ready, int failed) {
        int all = ready + failed;
        if (ready == 0 || failed <= 2 || failed * 100 < all * DISRUPTED_PERCENT) {
            return Optional.of(INTERVAL);
        }
        return all > MAX_SMALL_ZONE_NODES ? Optional.of(DISRUPTED_INTERVAL) : Optional.empty();
    }

    /// Evictions that were stopped go on only after a whole interval, in which more nodes can
    /// return.
    synchronized void update(InformerEvent change, MonotonicTime now) {
        if (isOutage()) {
            outageEnd = now;
        }
        for (KubeObject state : change.states()) {
            Zone zone = zones.get(ZoneName.of(state));
            if (zone != null && zone.interval().isEmpty()) {
                zone.lastTurn = now;
                zone.lastNode = "";
            }
        }
        KubeObject node = change.object();
        // A deletion may report a state that was never counted.
        KubeObject before = counted.remove(node.name());
        if (!(change instanceof InformerEvent.Deleted)) {
            counted.put(node.name(), node);
            count(node, 1);
        }
        if (before != null) {
            count(before, -1);
        }
    }

    private Zone zoneOf(KubeObject node) {
        return zones.computeIfAbsent(ZoneName.of(node), _ -> new Zone());
    }

    private void count(KubeObject node, int count) {
        Tally zone = zoneOf(node).nodes;
        zone.add(node, count);
        cluster.add(node, count);
        if (zone.isEmpty()) {
            zones.remove(ZoneName.of(node));
        }
    }

    /// Whether all zones are wholly down.
    synchronized boolean isOutage() {
        return cluster.ready == 0 && cluster.failed > 0;
    }

    /// Lets a node begin to evict if it is its turn. It keeps that turn for the interval, because
    /// the write of its taint may fail.
    ///
    /// @return empty if it may, or else when to ask again
    synchronized Optional<MonotonicTime> takeTurn(KubeObject node, MonotonicTime now) {
        Zone zone = zones.get(ZoneName.of(node));
        // The zone may recover before a longer wait is over.
        MonotonicTime soon = now.plus(INTERVAL);
        if (zone == null || zone.interval().isEmpty()) {
            return Optional.of(soon);
        }
        boolean resumed = outageEnd.isAfter(zone.lastTurn);
        MonotonicTime next =
                (resumed ? outageEnd : zone.lastTurn).plus(zone.interval().orElseThrow());
        if (!now.isBefore(next)) {
            zone.lastTurn = now;
            zone.lastNode = node.name();
        } else if (resumed || !zone.lastNode.equals(node.name())) {
            return Optional.of(next.isBefore(soon) ? next : soon);
        }
        return Optional.empty();
    }
}
