package io.leme.store.server.metrics;

import io.leme.store.apply.Applier;
import io.leme.store.command.MemberAlarm;
import io.leme.store.mvcc.compaction.CompactionStats;
import io.leme.store.rpc.ClientPort;
import io.leme.store.service.RangeLatencyMetrics;
import io.leme.store.telemetry.Labels;
import io.leme.store.telemetry.Metrics;

/// Exports the metrics of single operations under etcd's names: applied requests, ranges,
/// compactions, maintenance, promotions and health checks.
public final class OperationMetrics {
    private final Metrics metrics;

    public OperationMetrics(Metrics metrics) {
        this.metrics = metrics;
    }

    public void of(Applier state, AppliedCounters applied, ClientPort.Services services) {
        state(state);
        times(applied, services.keyValues().times());
        sweeps(state.compactionStats());
        services.maintenanceServices().maintenance().register(metrics);
        services.members().promotions().register(metrics);
        services.health().counters().register(metrics);
    }

    private void state(Applier state) {
        metrics.gauges(
                "etcd_debugging_server_alarms",
                "Alarms that are raised.",
                series -> state.alarms().forEach(alarm -> series.put(labels(alarm), 1)));
        metrics.gauge(
                "etcd_server_snapshot_apply_in_progress_total",
                "1 while a snapshot from another member is being applied.",
                () -> state.isReplacing() ? 1 : 0);
        metrics.gauge(
                "etcd_mvcc_db_open_read_transactions",
                "Open read views of the state.",
                state::openViews);
    }

    private static Labels labels(MemberAlarm alarm) {
        return Labels.of("server_id", Long.toHexString(alarm.member()))
                .and("alarm_type", alarm.kind().etcdName());
    }

    /// The durations of applied requests and of ranges, and the number of slow ones.
    private void times(AppliedCounters applied, RangeLatencyMetrics reads) {
        metrics.histogram(
                "etcd_debugging_lease_ttl_total",
                "Times to live of granted leases, in seconds.",
                applied.leaseSeconds);
        metrics.histograms(
                "etcd_server_apply_duration_seconds",
                "Time that requests took to apply, each as long as its entry of the log.",
                applied.times::seconds);
        metrics.histograms(
                "etcd_server_range_duration_seconds",
                "Time that ranges took to read.",
                reads::seconds);
        metrics.counter(
                "etcd_server_slow_apply",
                "Requests that took longer than 100 ms to apply or to read.",
                () -> applied.times.slow() + reads.slow());
    }

    private void sweeps(CompactionStats sweeps) {
        metrics.counter(
                "etcd_debugging_mvcc_db_compaction_keys",
                "Versions removed by compactions.",
                sweeps::removed);
        metrics.gauge(
                "etcd_debugging_mvcc_db_compaction_last",
                "When versions were removed last, in seconds since 1970; 0 is never.",
                sweeps::lastSeconds);
        metrics.histogram(
                "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
                "Time that compactions took in the background, with their pauses.",
                sweeps.millis());
    }
}
