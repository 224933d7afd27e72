package io.leme.store.server.metrics;

import io.leme.store.base.Histogram;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.ratis.peer.PeerTraffic;
import io.leme.store.telemetry.Labels;
import io.leme.store.telemetry.Metrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/// Exports the network metrics of peers under etcd's names.
public final class PeerMetrics {
    private static final String PREFIX = "etcd_network_";
    private static final String TO = "To";
    private static final String FROM = "From";

    private final Metrics metrics;
    private final long self;
    private final PeerTraffic stats;

    public PeerMetrics(Metrics metrics, long self, PeerTraffic stats) {
        this.metrics = metrics;
        this.self = self;
        this.stats = stats;
    }

    /// @param members returns the ids of all members
    public void register(Supplier<List<Long>> members) {
        traffic();
        connections(members);
        snapshots("snapshot_send", TO, PeerCounters::sentSnapshots);
        snapshots("snapshot_receive", FROM, PeerCounters::receivedSnapshots);
        metrics.counter(
                "etcd_server_heartbeat_send_failures",
                "Heartbeats sent to a peer that has not responded for an election timeout.",
                stats::failedHeartbeats);
    }

    private void traffic() {
        metrics.counters(
                "leme_store_peer_sent_messages_total",
                "Messages sent to peers.",
                series -> series.putAll(each(TO, PeerCounters::sentMessages)));
        counters("peer_sent_bytes_total", "Bytes sent to peers.", TO, PeerCounters::sentBytes);

        counters(
                "peer_received_bytes_total",
                "Bytes received from peers.",
                FROM,
                PeerCounters::receivedBytes);
        counters(
                "peer_sent_failures_total",
                "Unanswered calls, and messages to an unresponsive peer.",
                TO,
                PeerCounters::sentFailures);
        counters(
                "peer_received_failures_total",
                "Interrupted calls from peers.",
                FROM,
                PeerCounters::receivedFailures);
        histograms(
                "peer_round_trip_time_seconds",
                "Time from a heartbeat to its answer.",
                TO,
                PeerCounters::roundTrips);
    }

    private void connections(Supplier<List<Long>> members) {
        metrics.gauges(
                PREFIX + "known_peers",
                "Known members, including this one.",
                series -> members.get().forEach(member -> series.put(between(member), 1)));
        metrics.gauges(
                PREFIX + "active_peers",
                "Connected peers: the followers of a leader, or the leader of a follower.",
                series -> series.putAll(each(this::between, peer -> peer.isActive() ? 1 : 0)));
        metrics.counters(
                PREFIX + "disconnected_peers_total",
                "Disconnections of peers.",
                series -> series.putAll(each(this::between, PeerCounters::disconnections)));
    }

    private void snapshots(
            String prefix, String label, Function<PeerCounters, PeerCounters.Transfers> way) {
        counters(
                prefix + "_success",
                "Successful snapshot transfers.",
                label,
                peer -> way.apply(peer).successes());
        counters(
                prefix + "_failures",
                "Failed snapshot transfers.",
                label,
                peer -> way.apply(peer).failures());
        metrics.gauges(
                PREFIX + prefix + "_inflights_total",
                "Snapshot transfers in progress.",
                series -> series.putAll(each(label, peer -> way.apply(peer).running())));
        histograms(
                prefix + "_total_duration_seconds",
                "Duration of snapshot transfers.",
                label,
                peer -> way.apply(peer).seconds());
    }

    private void counters(String name, String help, String label, Function<PeerCounters, Long> of) {
        metrics.counters(PREFIX + name, help, series -> series.putAll(each(label, of)));
    }

    private void histograms(
            String name, String help, String label, Function<PeerCounters, Histogram> of) {
        metrics.histograms(PREFIX + name, help, () -> each(label, of));
    }

    private <V> Map<Labels, V> each(String label, Function<PeerCounters, V> of) {
        return each(member -> Labels.of(label, Long.toHexString(member)), of);
    }

    private <V> Map<Labels, V> each(Function<Long, Labels> labels, Function<PeerCounters, V> of) {
        Map<Labels, V> series = new HashMap<>();
        stats.peers().forEach((member, peer) -> series.put(labels.apply(member), of.apply(peer)));
        return series;
    }

    private Labels between(long other) {
        return Labels.of("Local", Long.toHexString(self)).and("Remote", Long.toHexString(other));
    }
}
