package io.leme.store.server.metrics;

import io.leme.store.apply.Applier;
import io.leme.store.base.Histogram;
import io.leme.store.command.Alarm;
import io.leme.store.mvcc.compaction.CompactionStats;
import io.leme.store.rpc.ClientPort;
import io.leme.store.service.RangeLatencyMetrics;
import io.leme.store.service.cluster.PromotionCounters;
import io.leme.store.service.maintenance.HealthCheckCounters;
import io.leme.store.service.maintenance.MaintenanceMetrics;
import io.leme.store.telemetry.Labels;
import io.leme.store.telemetry.Metrics;
import java.util.HashMap;
import java.util.Map;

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
        maintenance(services.maintenanceServices().maintenance().times());
        promotions(services.members().promotions());
        checks(services.health().checks());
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

    private static Labels labels(Alarm alarm) {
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
                () -> applied(applied.times));
        metrics.histograms(
                "etcd_server_range_duration_seconds",
                "Time that ranges took to read.",
                () ->
                        Map.of(
                                Labels.of("success", "true"), reads.done(),
                                Labels.of("success", "false"), reads.failed()));
        metrics.counter(
                "etcd_server_slow_apply",
                "Requests that took longer than 100 ms to apply or to read.",
                () -> applied.times.slow() + reads.slow());
    }

    private static Map<Labels, Histogram> applied(ApplyLatencyMetrics times) {
        Map<Labels, Histogram> histograms = new HashMap<>();
        times.seconds()
                .forEach((kind, seconds) ->
                        histograms.put(
                                Labels.of("version", "v3")
                                        .and("op", kind.operation())
                                        .and("success", Boolean.toString(kind.success())),
                                seconds));
        return histograms;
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

    private void maintenance(MaintenanceMetrics times) {
        metrics.histogram(
                "etcd_mvcc_hash_duration_seconds",
                "Time of hashes over the whole state.",
                times.hashes());
        metrics.histogram(
                "etcd_mvcc_hash_rev_duration_seconds",
                "Time of hashes over keys up to a revision.",
                times.keyHashes());
        metrics.gauge(
                "etcd_disk_defrag_inflight",
                "Whether this member defragments. 1 is yes, 0 is no.",
                () -> times.isDefragmenting() ? 1 : 0);
    }

    private void promotions(PromotionCounters counts) {
        metrics.plainCounter(
                "etcd_server_learner_promote_successes",
                "Successful learner promotions requested on this member.",
                counts::successes);
        metrics.counters(
                "etcd_server_learner_promote_failures",
                "Failed learner promotions requested on this member.",
                series ->
                        counts.failures()
                                .forEach((reason, count) ->
                                        series.put(Labels.of("Reason", reason), count)));
    }

    private void checks(HealthCheckCounters checks) {
        metrics.gauges(
                "etcd_server_healthcheck",
                "Last result of each health check. 1 is healthy.",
                series -> putLastResults(checks, series));
        metrics.counters(
                "etcd_server_healthchecks_total",
                "Health checks, by result.",
                series -> putTotals(checks, series));
    }

    private static void putLastResults(HealthCheckCounters checks, Map<Labels, Number> series) {
        checks.results()
                .forEach((check, result) -> series.put(labels(check), result.isHealthy() ? 1 : 0));
    }

    private static void putTotals(HealthCheckCounters checks, Map<Labels, Number> series) {
        checks.results()
                .forEach((check, result) -> {
                    series.put(labels(check).and("status", "success"), result.successes());
                    series.put(labels(check).and("status", "error"), result.failures());
                });
    }

    private static Labels labels(HealthCheckCounters.Check check) {
        return Labels.of("type", check.probe()).and("name", check.name());
    }
}
